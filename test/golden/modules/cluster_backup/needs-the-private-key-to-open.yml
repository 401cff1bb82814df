params: { state: opened, path: /b, file: /saved/x.age, cluster: { cluster_name: prod, inventory_dir: /project } }
invalid: Name the file with the private key
