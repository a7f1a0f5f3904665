lesson: 2
revision: 3
title: Never enough pods
description: A shop asks for four replicas, and its new pods vanish before they are ready.
topic: workloads
difficulty: hard
domains: [ckad/configuration, cka/architecture]
vary:
  town: [berlin, lisbon, oslo, vienna, dublin]
  tools: [tools, platform, finance]
  old: [housekeeper, tidy-up, night-shift]
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
stops:
  - name: Never enough pods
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
      - apply: |
          apiVersion: v1
          kind: ConfigMap
          metadata: { name: shop-operator }
          data:
            controller.js: |
              const watches = {
                parent: 'Shop',
                children: ['Deployment', 'Service'],
              };

              function sync({ parent, children }) {
                const name = parent.metadata.name;
                const labels = { app: name };
                const containers = [
                  { name, image: 'orrery/shop:2.0', readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 2 } },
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
      - kubectl create namespace $tools
      - apply: |
          apiVersion: v1
          kind: ServiceAccount
          metadata: { name: $old, namespace: $tools }
          ---
          apiVersion: rbac.authorization.k8s.io/v1
          kind: ClusterRoleBinding
          metadata: { name: $old }
          roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: shop-operator }
          subjects: [{ kind: ServiceAccount, name: $old, namespace: $tools }]
          ---
          apiVersion: v1
          kind: ConfigMap
          metadata: { name: $old, namespace: $tools }
          data:
            controller.js: |
              const watches = {
                parent: 'Shop',
                children: ['Deployment', 'Service'],
              };

              function sync({ parent, children }) {
                const name = parent.metadata.name;
                const labels = { app: name };
                const containers = [
                  { name, image: 'orrery/shop:2.0', readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 2 } },
                ];
                const deployment = {
                  apiVersion: 'apps/v1',
                  kind: 'Deployment',
                  metadata: { name },
                  spec: {
                    replicas: 1,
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
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: $old, namespace: $tools }
          spec:
            selector: { matchLabels: { app: $old } }
            template:
              metadata: { labels: { app: $old } }
              spec:
                serviceAccountName: $old
                containers:
                  - name: controller
                    image: orrery/controller:1.0
                    volumeMounts: [{ name: code, mountPath: /code }]
                volumes: [{ name: code, configMap: { name: $old } }]
      - apply: |
          apiVersion: example.com/v1
          kind: Shop
          metadata:
            name: $town
          spec:
            replicas: 4
      - wait: { pods: app=$town, are: ready }
    view: idea/cluster
    show: [workers]
    intro: The Shop `$town` asks its operator for four replicas, but only one ever gets ready. The others come and go.
    goal:
      text: Four ready pods, with the operator running
      until: { pods: app=$town, are: ready, count: 4 }
      also:
        - { pods: app=shop-operator, are: ready }
        - { objects: Shop/$town, where: { spec.replicas: 4 } }
        - { objects: Deployment/$town, where: { status.readyReplicas: 4, metadata.ownerReferences.0.kind: Shop } }
        - { can: patch deployments, as: 'system:serviceaccount:default:shop-operator' }
      unmet: The pods are ready, but `shop-operator` has to keep looking after the Shop.
      symptom: kubectl get deployment $town
      hints:
        - text: Run `kubectl logs deployment/shop-operator --tail=5`.
          mark: changed
        - text: Another controller writes the same Deployment. Look for it with `kubectl get deployments -A`.
        - text: Stop the other controller for good.
      solution:
        - kubectl delete deployment $old -n $tools
      cause:
        view: idea/replicas/Shop/default/$town
        look: [controller, controller/1]
        commands:
          - { run: kubectl logs deployment/shop-operator --tail=4, mark: $old, text: The operator keeps undoing the change of another controller. }
          - { run: kubectl get configmap $old -n $tools -o yaml, mark: 'replicas: 1,', text: That controller gives every Shop one replica. }
      wrongFixes:
        - text: Scaling the Deployment by hand lasts only until one of the controllers looks again.
          do:
            - kubectl scale deployment $town --replicas=4
        - text: Deleting the other controller's pod does not help, because its Deployment replaces it.
          do:
            - kubectl delete pods -n $tools --all
    say: Two controllers wanted different values in one field, and each kept correcting the other.
