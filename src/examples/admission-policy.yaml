# The API server checks this rule itself, without a webhook.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: pinned-images
spec:
  matchConstraints:
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [pods]
  variables:
    - name: unpinned
      expression: object.spec.containers.map(c, c.image).filter(i, !i.contains(':') || i.endsWith(':latest'))
  validations:
    - expression: size(variables.unpinned) == 0
      messageExpression: "'name a version of ' + variables.unpinned.join(', ')"
---
# A policy has no effect until it is bound. Try Warn in place of Deny.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: pinned-images
spec:
  policyName: pinned-images
  validationActions: [Deny]
  matchResources:
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: default
