# Without a plugin that enforces it, a NetworkPolicy would be stored and let all traffic pass.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: hlb-unenforced-network-policies
spec:
  matchConstraints:
    resourceRules:
      - apiGroups: [networking.k8s.io]
        apiVersions: ["*"]
        operations: [CREATE]
        resources: [networkpolicies]
  validations:
    - expression: "false"
      reason: Forbidden
      message: >-
        the network plugin of this cluster does not enforce NetworkPolicy, so all traffic would pass.
        In hlb's inventory, set "network_plugin" to one that does, such as cilium or calico; "hlb doc network_plugin" has the steps.
        To store policies anyway, set "accept_unenforced_policies: true" and run "hlb apply"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: hlb-unenforced-network-policies
spec:
  policyName: hlb-unenforced-network-policies
  validationActions: [Deny]
