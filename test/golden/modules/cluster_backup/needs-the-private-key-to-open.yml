params: { state: opened, path: /b, file: /saved/x.age, cluster: { cluster_name: prod } }
invalid: Name the file with the private key
