params: { list: socat, use: apt }
refuse: "Unsupported parameters for (apt) module: list"
