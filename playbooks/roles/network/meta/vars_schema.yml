network_plugin: { type: str }
network_plugin_images: { type: list, elements: str }
network_seconds: { type: int, description: Seconds until every node has to be ready }
network_proof_image: { type: str }
network_proof_seconds: { type: int, description: Seconds for the pods of the proof to start }
