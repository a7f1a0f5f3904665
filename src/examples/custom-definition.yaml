# A new kind, Backup, with a schema, a default and columns for kubectl get.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: backups.example.com
spec:
  group: example.com
  scope: Namespaced
  names:
    kind: Backup
    plural: backups
  versions:
    - name: v1
      served: true
      storage: true
      additionalPrinterColumns:
        - { name: Target, type: string, jsonPath: .spec.target }
        - { name: Copies, type: integer, jsonPath: .spec.copies }
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              required: [target]
              properties:
                target: { type: string, enum: [disk, tape] }
                copies: { type: integer, minimum: 1, maximum: 10, default: 3 }
