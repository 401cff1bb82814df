params: {src: /a, definition: x}
invalid: '"resource_definition" and "src" exclude each other'
