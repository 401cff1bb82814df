apiVersion: apps/v1
kind: DaemonSet
metadata: {name: kube-flannel-ds}
spec:
  selector: {matchLabels: {app: flannel}}
  template:
    metadata: {labels: {app: flannel}}
    spec:
      hostNetwork: true
      terminationGracePeriodSeconds: 0
      tolerations: [{operator: Exists}]
      volumes: [{name: cni, hostPath: {path: /etc/cni/net.d, type: DirectoryOrCreate}}]
      containers:
        - name: agent
          image: docker.io/library/busybox:1.37
          volumeMounts: [{name: cni, mountPath: /cni}]
          command: [sh, -c, 'echo "$NETWORK" >/cni/.new && mv /cni/.new /cni/10-flannel.conflist && exec sleep 100000']
          env:
            - name: NETWORK
              value: >-
                {"cniVersion": "1.0.0", "name": "test", "plugins": [{"type": "bridge", "bridge": "cni0", "isDefaultGateway": true,
                "mtu": {{ .Values.mtu | default 1500 }}, "ipam": {"type": "host-local", "subnet": "{{ .Values.podCidr }}"}}]}
