params:
  names: []
  cluster: { kubernetes_version: v1.35.1, kubernetes_key_fingerprints: [D55A2B59DC76DB97B26EC2F7AC561751D3954614] }
  node: {}
rounds: 3
host:
  - { ask: { kind: file, path: /usr/bin/apt-get }, fact: { exists: true } }
  - ask: { kind: file, path: /etc/apt/keyrings/hlb-kubernetes.asc }
    fact: { exists: true, content: "-----BEGIN PGP PUBLIC KEY BLOCK-----\n\nmDMEYwa7gBYJKwYBBAHaRw8BAQdAN3He5zcULwxRtcfCap8c+6cDPLnM5gn896v/\nhdEfVZu0DXRlc3QgcGFja2FnZXOIlgQTFggAPhYhBNVaK1ncdtuXsm7C96xWF1HT\nlUYUBQJjBruAAhsDBQkB4TOABQsJCAcCBhUKCQgLAgQWAgMBAh4BAheAAAoJEKxW\nF1HTlUYUiDwBAKQTiZImogZmlK8qmL5UuWfbKuislCWrnRNjOnVqKIz8AQDLOOdG\nB3JklaMiepa4mQq/OrPLtRJoDYAIO4Z/rh6yAw==\n=aDV6\n-----END PGP PUBLIC KEY BLOCK-----\n" }
  - { ask: { kind: file }, fact: { exists: false } }
  - ask: { kind: command, argv: ["dpkg-query", "-W", "-f", "${db:Status-Abbrev}|${Package}|${Version}|${Provides}\\n"] }
    fact: {"stdout": "hi |kubelet|1.35.1-1.1|\nhi |kubeadm|1.35.1-1.1|\nhi |kubectl|1.35.1-1.1|\nii |cri-tools|1.35.0-1.1|\n"}
  - ask: { kind: command, argv: ["grep", "-RHas", "--include=*.list", "--include=*.sources", "", "/etc/apt/sources.list", "/etc/apt/sources.list.d"] }
    fact: {"stdout": "/etc/apt/sources.list.d/hlb-kubernetes.list:deb [signed-by=/etc/apt/keyrings/hlb-kubernetes.asc] https://pkgs.k8s.io/core:/stable:/v1.35/deb/ /\n"}
  - ask: { kind: command, about: repository }
    fact: {"stdout": "-----BEGIN PGP PUBLIC KEY BLOCK-----\n\nmDMEYwa7gBYJKwYBBAHaRw8BAQdAN3He5zcULwxRtcfCap8c+6cDPLnM5gn896v/\nhdEfVZu0DXRlc3QgcGFja2FnZXOIlgQTFggAPgIbAwULCQgHAgYVCgkICwIEFgID\nAQIeAQIXgBYhBNVaK1ncdtuXsm7C96xWF1HTlUYUBQJkyEsABQkILDyAAAoJEKxW\nF1HTlUYUZbUA/2y9AVRqLfcjpkX9nm3P7d3m8aomwO344PfALIC3Kr0gAQDU3c1b\nDsBuIzfgIm839agPBZIl/eZKMpjzLix6cZkOBw==\n=ANK9\n-----END PGP PUBLIC KEY BLOCK-----\n"}
changes:
  - kind: write-file
    path: /etc/apt/keyrings/hlb-kubernetes.asc
    content: |
      -----BEGIN PGP PUBLIC KEY BLOCK-----

      mDMEYwa7gBYJKwYBBAHaRw8BAQdAN3He5zcULwxRtcfCap8c+6cDPLnM5gn896v/
      hdEfVZu0DXRlc3QgcGFja2FnZXOIlgQTFggAPgIbAwULCQgHAgYVCgkICwIEFgID
      AQIeAQIXgBYhBNVaK1ncdtuXsm7C96xWF1HTlUYUBQJkyEsABQkILDyAAAoJEKxW
      F1HTlUYUZbUA/2y9AVRqLfcjpkX9nm3P7d3m8aomwO344PfALIC3Kr0gAQDU3c1b
      DsBuIzfgIm839agPBZIl/eZKMpjzLix6cZkOBw==
      =ANK9
      -----END PGP PUBLIC KEY BLOCK-----
    follow: true
