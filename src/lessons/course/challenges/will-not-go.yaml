lesson: 2
revision: 3
title: Deleted, but still there
description: A custom resource has been deleted, and its pods are still running.
topic: security
difficulty: medium
domains: [ckad/configuration, cka/architecture]
vary:
  town: [berlin, lisbon, oslo, vienna, dublin]
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
stops:
  - name: Deleted, but still there
    prepare:
      - apply: |
          apiVersion: apiextensions.k8s.io/v1
          kind: CustomResourceDefinition
          metadata:
            name: shops.example.com
          spec:
            group: example.com
            scope: Namespaced
            names: { kind: Shop, plural: shops }
            versions:
              - name: v1
                served: true
                storage: true
                subresources: { status: {} }
                schema:
                  openAPIV3Schema:
                    type: object
                    properties:
                      spec:
                        type: object
                        properties:
                          replicas: { type: integer, default: 1 }
                          open: { type: boolean, default: true }
                      status:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
      - apply: |
          apiVersion: rbac.authorization.k8s.io/v1
          kind: ClusterRole
          metadata: { name: shop-operator }
          rules:
            - apiGroups: [example.com]
              resources: [shops, shops/status]
              verbs: [list, watch, patch]
            - apiGroups: [apps]
              resources: [deployments]
              verbs: [list, watch, create, patch, delete]
            - apiGroups: [""]
              resources: [services]
              verbs: [list, watch, create, patch, delete]
            - apiGroups: [batch]
              resources: [jobs]
              verbs: [list, watch]
      - apply: |
          apiVersion: v1
          kind: ConfigMap
          metadata: { name: shop-operator }
          data:
            controller.js: |
              const watches = {
                parent: 'Shop',
                children: ['Deployment', 'Service', 'Job'],
              };

              function sync({ parent, children }) {
                const name = parent.metadata.name;
                const labels = { app: name };
                const containers = [
                  { name, image: 'orrery/shop:1.1' },
                ];
                const deployment = {
                  apiVersion: 'apps/v1',
                  kind: 'Deployment',
                  metadata: { name },
                  spec: {
                    replicas: parent.spec.replicas,
                    selector: { matchLabels: labels },
                    template: {
                      metadata: { labels },
                      spec: { containers },
                    },
                  },
                };
                const service = {
                  apiVersion: 'v1',
                  kind: 'Service',
                  metadata: { name },
                  spec: {
                    selector: labels,
                    ports: [{ port: 8080 }],
                  },
                };
                return { children: [deployment, service] };
              }

              // A shop is closed only after its orders have been saved.
              function finalize({ parent, children }) {
                const name = parent.metadata.name + '-backup';
                const containers = [{ name: 'backup', image: 'busybox:1.37', command: ['echo', 'orders saved'] }];
                const job = { kind: 'Job', metadata: { name }, spec: { template: { spec: { restartPolicy: 'Never', containers } } } };
                const kept = sync({ parent, children }).children;
                return { children: [...kept, job], finalized: children.Job[name]?.status?.succeeded === 1 };
              }
      - apply: |
          apiVersion: v1
          kind: ServiceAccount
          metadata: { name: shop-operator, namespace: default }
          ---
          apiVersion: rbac.authorization.k8s.io/v1
          kind: ClusterRoleBinding
          metadata: { name: shop-operator }
          roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: shop-operator }
          subjects: [{ kind: ServiceAccount, name: shop-operator, namespace: default }]
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: shop-operator }
          spec:
            selector: { matchLabels: { app: shop-operator } }
            template:
              metadata: { labels: { app: shop-operator } }
              spec:
                serviceAccountName: shop-operator
                containers:
                  - name: controller
                    image: orrery/controller:1.0
                    volumeMounts: [{ name: code, mountPath: /code }]
                volumes: [{ name: code, configMap: { name: shop-operator } }]
      - apply: |
          apiVersion: example.com/v1
          kind: Shop
          metadata:
            name: $town
          spec:
            replicas: 2
      - wait: { pods: app=$town, are: ready, count: 2 }
      - kubectl delete shop $town --wait=false
      - wait: { logs: app=shop-operator, contains: ERROR, count: 3.. }
    view: idea/cluster
    show: [workers]
    intro: The Shop `$town` has been deleted, but it is still there, and so are its pods. Its operator has to save the orders before the Shop goes.
    goal:
      text: The Shop is gone, and its orders are saved
      until: { objects: Shop/$town, count: 0 }
      also:
        - { logs: app=shop-operator, contains: removed the finalizer }
        - { objects: ConfigMap/shop-operator, where: { data.controller.js: { contains: 'succeeded === 1' } } }
        - { can: list secrets, as: 'system:serviceaccount:default:shop-operator', count: 0 }
      unmet: The Shop is gone, but its operator had to save the orders first, with no more permissions than it needs. Start again.
      lasts: false
      symptom: kubectl get shops
      hints:
        - text: Run `kubectl get shop $town -o yaml`, and look at its metadata.
          mark: finalizers
        - text: The operator removes its finalizer when its work is done. Find out what holds it up, with `kubectl logs deployment/shop-operator --tail=3`.
          mark: missing permission
        - text: Let the ClusterRole `shop-operator` create and patch Jobs, with `kubectl edit` or with a single command.
      solution:
        - kubectl patch clusterrole shop-operator --type=json -p '[{"op":"replace","path":"/rules/3/verbs","value":["list","watch","create","patch","delete"]}]'
      cause:
        view: idea/replicas/Shop/default/$town
        look: [problem]
        commands:
          - { run: kubectl get shop $town -o yaml, mark: orrery.local/shop-operator, text: The deletion waits for the operator's finalizer. }
          - { run: kubectl logs deployment/shop-operator --tail=1, mark: missing permission, text: The operator may not create the Job that saves the orders. }
      wrongFixes:
        - text: Removing the finalizer by hand ends the wait, but skips the work that it was waiting for.
          do:
            - kubectl patch shop $town --type=merge -p '{"metadata":{"finalizers":null}}'
        - text: '`--force` does not override a finalizer.'
          do:
            - kubectl delete shop $town --force --grace-period=0 --wait=false
    say: The finalizer did its job, and kept the Shop until the operator could finish.
