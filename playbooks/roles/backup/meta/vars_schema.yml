snapshot: { type: str, description: The file that etcd-snapshot.yml has saved }
identity: { type: str, description: The file with the private key of an encrypted backup }
trust_snapshot: { type: bool, description: "Use a plain snapshot, whose origin hlb cannot verify" }
