node: { type: str }
gone: { type: bool, description: Whether the machine will never come back }
