snapshot: { type: str, description: The file that etcd-snapshot.yml has saved }
identity: { type: str, description: The file with the private key of an encrypted backup }
