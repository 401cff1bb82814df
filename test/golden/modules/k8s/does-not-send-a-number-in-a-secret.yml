params: {definition: {apiVersion: v1, kind: Secret, metadata: {name: shop}, stringData: {pin: 271828}}}
host:
- ask: {kind: command, about: 'kubernetes:kinds'}
  fact: {stdout: "v1\nsecrets v1 true Secret\n"}
refuse: 'The definition is invalid: the Secret shop has no text in "pin". Put the value in quotes'
