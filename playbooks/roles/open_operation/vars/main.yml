open_operation_file: /etc/kubernetes/hlb/open-operation.json
