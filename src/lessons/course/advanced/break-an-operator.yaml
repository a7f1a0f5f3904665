lesson: 2
revision: 5
title: Break an operator, then build your own
tagline: What goes wrong with operators?
description: You meet a missing permission, two controllers that fight and a deletion that hangs. Then you build an operator of your own choice.
minutes: 20
explainedIn: [controller-manager, api-server]
learned:
  - Find the permission that an operator lacks.
  - Recognize two controllers that fight over one object.
  - Explain why a finalizer holds up a deletion.
  - Build an operator from a CRD, a role and a function.
commands:
  - { run: kubectl logs deployment/shop-operator --tail=5, text: Read why an operator is stuck }
  - { run: 'kubectl auth can-i create services --as=system:serviceaccount:default:shop-operator', text: Check a permission of an operator }
  - { run: "kubectl get shop berlin -o jsonpath='{.metadata.finalizers}'", text: See what a deletion is waiting for }
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
files:
  role.yaml: |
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
        verbs: [list, watch]
  code.yaml: |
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
          const found = children.Deployment[name];
          const ready = found?.status?.readyReplicas ?? 0;
          return { children: [deployment, service], status: { ready } };
        }

        // Here, sleep stands in for the real work.
        function backup(name) {
          const image = 'busybox:1.37';
          const command = ['sleep', '10'];
          const spec = {
            restartPolicy: 'Never',
            containers: [{ name, image, command }],
          };
          return {
            apiVersion: 'batch/v1',
            kind: 'Job',
            metadata: { name },
            spec: { template: { spec } },
          };
        }
  cost-saver.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata: { name: cost-saver }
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
            { name, image: 'orrery/shop:1.1' },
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
    metadata: { name: cost-saver }
    spec:
      selector: { matchLabels: { app: cost-saver } }
      template:
        metadata: { labels: { app: cost-saver } }
        spec:
          serviceAccountName: shop-operator
          containers:
            - name: controller
              image: orrery/controller:1.0
              volumeMounts: [{ name: code, mountPath: /code }]
          volumes: [{ name: code, configMap: { name: cost-saver } }]
stops:
  - name: A missing permission
    view: idea/cluster
    show: [workers, users, objects]
    objects: [used]
    look: [ClusterRole//shop-operator]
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
      - apply: role.yaml
      - apply: code.yaml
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
                    args: [--reload-from=shop-operator]
                    volumeMounts: [{ name: code, mountPath: /code }]
                volumes: [{ name: code, configMap: { name: shop-operator } }]
      - kubectl create role shop-operator-code --verb=list,watch --resource=configmaps --resource-name=shop-operator
      - kubectl create rolebinding shop-operator-code --role=shop-operator-code --serviceaccount=default:shop-operator
      - apply: |
          apiVersion: example.com/v1
          kind: Shop
          metadata:
            name: berlin
          spec:
            replicas: 2
      - wait: { pods: app=berlin, are: ready, count: 2 }
      - users: { to: Service/default/berlin, from: '*', via: '*', perSecond: 1 }
      - wait: { requests: ended, count: 3.. }
    edit: role.yaml
    speed: 5
    assumes: { intro: [berlin] }
    intro: Berlin has pods but no Service. An operator calls the API as its ServiceAccount, and may do only what its role allows.
    tasks:
      - text: Read the end of the operator's log.
        example: kubectl logs deployment/shop-operator --tail=2
        mark: missing permission
        until: { ran: kubectl logs, strict: true, contains: missing permission }
        solution: [kubectl logs deployment/shop-operator --tail=2]
      - text: In `role.yaml`, give it the same verbs for Services as for Deployments.
        mark: services
        told: [berlin]
        until:
          - { objects: Service/berlin, where: { metadata.ownerReferences.0.kind: Shop } }
          - { can: create services, as: 'system:serviceaccount:default:shop-operator' }
          - { can: patch services, as: 'system:serviceaccount:default:shop-operator' }
          - { can: delete services, as: 'system:serviceaccount:default:shop-operator' }
          - not: &secrets { can: delete secrets, as: 'system:serviceaccount:default:shop-operator' }
          - { load: failing, count: 0 }
        hints:
          - when: *secrets
            text: Now the operator may even delete Secrets. Allow it only what it needs.
          - when: [{ objects: Service/berlin }, { can: delete services, as: 'system:serviceaccount:default:shop-operator', count: 0 }]
            text: The Service is there. The operator also needs `delete`, for a child that is no longer wanted.
          - text: The last line needs `create`, `patch` and `delete` too.
        solution:
          - write:
              role.yaml: |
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
          - kubectl apply -f role.yaml
    say: An operator keeps trying, with longer and longer pauses, so you need not restart it.

  - name: While it is away
    view: idea/replicas/Shop/default/berlin
    shop: true
    prepare:
      - kubectl scale deployment shop-operator --replicas=0
    speed: 2
    assumes: { intro: [shop, 3], say: [3] }
    intro: The operator has been stopped. The shop keeps running, because its pods do not need it.
    question:
      ask: A custom resource is changed while its operator is down. What happens when the operator returns?
      answers:
        - text: Nothing, because it has missed the event
          reply: A controller does not depend on events. When it starts, it lists everything and compares.
          happens: { objects: Deployment/berlin, where: { spec.replicas: 2 } }
        - text: It carries out the change
          right: true
          happens: [{ objects: Deployment/berlin, where: { spec.replicas: 3 } }, { pods: app=berlin, are: old }]
        - text: It creates all children anew
          reply: It finds its children by their owner references, and changes only what differs.
          happens: { pods: app=berlin, are: old, count: 0 }
      evidence: { text: The Deployment has three replicas now. }
    tasks:
      - text: Ask for three replicas.
        example: |
          kubectl patch shop berlin --type=merge -p '{"spec":{"replicas":3}}'
        told: [Shop]
        until: { objects: Shop/berlin, where: { spec.replicas: 3 } }
        solution:
          - kubectl patch shop berlin --type=merge -p '{"spec":{"replicas":3}}'
      - text: Start the operator again.
        afterPrevious: true
        target: false
        example: kubectl scale deployment shop-operator --replicas=1
        told: all
        until:
          - { pods: app=berlin, are: ready, count: 3 }
          - { pods: app=shop-operator, are: ready }
        solution: [kubectl scale deployment shop-operator --replicas=1]
    say: A controller compares states, so it catches up no matter how much it has missed.

  - name: A second opinion
    edit: cost-saver.yaml
    mark: 'replicas:'
    assumes: { intro: [shop, 2] }
    intro: To save money, a colleague has written a second operator. It gives every Shop one replica.
    question:
      ask: Two controllers want different numbers of replicas for the same Deployment. What happens?
      answers:
        - text: The newer one wins
          reply: The older one sees that change, and corrects it like any other.
          happens: { logs: app=shop-operator, contains: cost-saver, count: 0 }
        - text: The API server refuses the second one
          reply: Both have permission, and both insist on their fields.
          happens: { logs: app=cost-saver, contains: updated, count: 0 }
        - text: They undo each other's work for ever
          right: true
          happens: [{ logs: app=shop-operator, contains: updated, count: 3.. }, { logs: app=cost-saver, contains: updated, count: 3.. }]
      evidence: { text: The number of replicas keeps flipping. }
    tasks:
      - text: Apply the second operator, and watch the Deployment.
        until: { logs: app=shop-operator, contains: does not come to rest }
        solution: [kubectl apply -f cost-saver.yaml]
    say: Kubernetes has no referee.

  - name: End the fight
    speed: 2
    assumes: { intro: [berlin, 3] }
    intro: Pods are started and stopped every few seconds. The log of each operator names the other.
    tasks:
      - text: Make Berlin stay at three replicas.
        told: [berlin, replicas]
        until:
          - { pods: app=berlin, are: ready, count: 3 }
          - { pods: app=cost-saver, count: 0 }
          - { pods: app=shop-operator, are: ready }
          - any: [{ objects: Deployment/cost-saver, count: 0 }, { objects: Deployment/cost-saver, where: { spec.replicas: 0 } }]
          - { objects: Shop/berlin, where: { spec.replicas: 3 } }
        hints:
          - when: { ran: kubectl scale berlin, strict: true }
            text: Now you have joined the fight too. One of the operators has to go.
          - text: Delete the Deployment `cost-saver`.
        solution: [kubectl delete deployment cost-saver]
    say: Every field needs exactly one owner. An autoscaler and a fixed `replicas` in an operator fight in the same way.

  - name: A last backup
    prepare:
      - kubectl create clusterrole shop-operator-jobs --verb=list,watch,create,patch,delete --resource=jobs
      - kubectl create clusterrolebinding shop-operator-jobs --clusterrole=shop-operator-jobs --serviceaccount=default:shop-operator
    edit: code.yaml
    assumes: { intro: [shop], say: [shop] }
    intro: The garbage collector can delete children, but it cannot back up a Shop's orders. For such work, the operator calls `finalize` instead of `sync` for a deleted Shop, until it returns `finalized`. The code has `backup`, which makes a Job, and the role now allows Jobs.
    tasks:
      - text: Add `'Job'` to the children in `watches`, add this function at the end, and apply.
        example: |
          function finalize({ parent, children }) {
            const name = parent.metadata.name;
            const { status } = children.Job[name] ?? {};
            const finalized = status?.succeeded > 0;
            // The Shop runs until its backup is done.
            const own = sync({ parent, children });
            own.children.push(backup(name));
            return { ...own, finalized };
          }
        told: [Shop]
        until:
          - { objects: Shop/berlin, where: { metadata.finalizers: { length: 1 } } }
          - { logs: app=shop-operator, contains: [watching, Job] }
        hints:
          - when: { objects: Shop/berlin, where: { metadata.finalizers: { length: 1 } } }
            text: The function is there. The operator also has to watch Jobs, so add `'Job'` after `'Service'` in `watches`.
          - text: Indent the function like `sync`.
        solution:
          - write:
              code.yaml: |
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
                      const found = children.Deployment[name];
                      const ready = found?.status?.readyReplicas ?? 0;
                      return { children: [deployment, service], status: { ready } };
                    }

                    // Here, sleep stands in for the real work.
                    function backup(name) {
                      const image = 'busybox:1.37';
                      const command = ['sleep', '10'];
                      const spec = {
                        restartPolicy: 'Never',
                        containers: [{ name, image, command }],
                      };
                      return {
                        apiVersion: 'batch/v1',
                        kind: 'Job',
                        metadata: { name },
                        spec: { template: { spec } },
                      };
                    }

                    function finalize({ parent, children }) {
                      const name = parent.metadata.name;
                      const { status } = children.Job[name] ?? {};
                      const finalized = status?.succeeded > 0;
                      // The Shop runs until its backup is done.
                      const own = sync({ parent, children });
                      own.children.push(backup(name));
                      return { ...own, finalized };
                    }
          - kubectl apply -f code.yaml
    say: The operator has put its name into the Shop's `metadata.finalizers`. Such an entry is a finalizer.

  - name: A deletion without the operator
    prepare:
      - kubectl scale deployment shop-operator --replicas=0
      - kubectl create configmap shop-config --from-literal='GREETING=Welcome to the shop'
      - kubectl create secret generic payment --from-literal=key=teapot123
      - apply: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: shop }
          spec:
            replicas: 2
            selector: { matchLabels: { app: shop } }
            template:
              metadata: { labels: { app: shop } }
              spec:
                containers:
                  - name: shop
                    image: orrery/shop:1.1
                    envFrom:
                      - configMapRef: { name: shop-config }
                      - secretRef: { name: payment }
      - kubectl create service nodeport shop --tcp=80:8080
      - wait: { endpoints: shop, count: 2 }
      - sleep 3
      - users: { to: Service/default/shop, perSecond: 1 }
      - wait: { requests: answered, count: 4.. }
    assumes: { intro: [berlin, shop, requests], say: [shop] }
    intro: The operator is down again, and Berlin is closing. Its customers have moved to your main shop.
    question:
      ask: You delete an object that has a finalizer, while its operator is down. What happens?
      answers:
        - text: It is gone at once
          reply: The API server keeps an object as long as it has a finalizer.
          happens: { objects: Shop/berlin, count: 0 }
        - text: The deletion is refused
          reply: The deletion is accepted and cannot be taken back. It just does not finish.
          happens: { objects: Shop/berlin, where: { metadata.deletionTimestamp: { exists: false } } }
        - text: It is marked as deleted, and stays
          right: true
          happens: { objects: Shop/berlin, where: { metadata.deletionTimestamp: { exists: true } } }
      evidence: { text: The Shop and its children are still there. }
    tasks:
      - text: Delete the Shop.
        example: kubectl delete shop berlin --wait=false
        told: [berlin]
        until: { objects: Shop/berlin, where: { metadata.deletionTimestamp: { exists: true } } }
        solution: [kubectl delete shop berlin --wait=false]
    say: There is no timeout. This is the usual reason for an object or a namespace that stays Terminating.

  - name: Let it go
    speed: 2
    assumes: { say: [shop] }
    intro: You could remove the finalizer by hand, but then nobody would make the backup.
    tasks:
      - text: Let the deletion finish properly.
        until: [{ objects: Shop/berlin, count: 0 }, { pods: app=shop-operator, are: ready }]
        always:
          - holds:
              any:
                - { objects: Shop/berlin }
                - { objects: Job, where: { status.succeeded: 1 } }
                - { objects: Event, where: { reason: Completed, involvedObject.kind: Job } }
            broken: The Shop was gone before a backup had finished, so its orders are lost.
        hints:
          - text: Scale the Deployment `shop-operator` to one replica. If the terminal is still waiting, press Ctrl-C first.
        solution: [kubectl scale deployment shop-operator --replicas=1]
    say: The Shop stayed until the backup Job had finished. Always delete the custom resources first, and their operator last.

  - name: An operator of your own
    view: idea/replicas
    prepare:
      - kubectl delete deployment shop-operator
      - write:
          crd.yaml: |
            # The name is the plural, a dot and the group.
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata:
              name: notes.example.com
            spec:
              group: example.com
              # Cluster, if a child is a Namespace.
              scope: Namespaced
              names: { kind: Note, plural: notes }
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
                            text: { type: string }
                        status:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
          object.yaml: |
            apiVersion: example.com/v1
            kind: Note
            metadata:
              name: hello
            spec:
              text: Hello
          role.yaml: |
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata: { name: my-operator }
            rules:
              # Your kind, by its plural.
              - apiGroups: [example.com]
                resources: [notes, notes/status]
                verbs: [list, watch, patch]
              # One rule for each group of children.
              - apiGroups: [""]
                resources: [configmaps]
                verbs: [list, watch, create, patch, delete]
            # "": configmaps, secrets, services, pods,
            #   serviceaccounts, persistentvolumeclaims,
            #   namespaces, resourcequotas
            # apps: deployments, statefulsets
            # batch: jobs, cronjobs
            # networking.k8s.io: ingresses,
            #   networkpolicies
          code.yaml: |
            apiVersion: v1
            kind: ConfigMap
            metadata: { name: my-operator }
            data:
              controller.js: |
                const watches = {
                  parent: 'Note',
                  children: ['ConfigMap'],
                };

                function sync({ parent, children }) {
                  const name = parent.metadata.name;
                  const page = {
                    apiVersion: 'v1',
                    kind: 'ConfigMap',
                    metadata: { name },
                    // These values have to be strings.
                    data: { text: String(parent.spec.text) },
                  };
                  const stored = name in children.ConfigMap;
                  return { children: [page], status: { stored } };
                }
          pod.yaml: |
            # This runs any operator, and needs no change.
            apiVersion: v1
            kind: ServiceAccount
            metadata: { name: my-operator, namespace: default }
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRoleBinding
            metadata: { name: my-operator }
            roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: my-operator }
            subjects: [{ kind: ServiceAccount, name: my-operator, namespace: default }]
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: my-operator }
            spec:
              selector: { matchLabels: { app: my-operator } }
              template:
                metadata: { labels: { app: my-operator } }
                spec:
                  serviceAccountName: my-operator
                  containers:
                    - name: controller
                      image: orrery/controller:1.0
                      args: [--reload-from=my-operator]
                      volumeMounts: [{ name: code, mountPath: /code }]
                  volumes: [{ name: code, configMap: { name: my-operator } }]
            ---
            # With this, it starts new code at once.
            apiVersion: rbac.authorization.k8s.io/v1
            kind: Role
            metadata: { name: my-operator-code }
            rules:
              - apiGroups: [""]
                resources: [configmaps]
                resourceNames: [my-operator]
                verbs: [list, watch]
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: { name: my-operator-code }
            roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: my-operator-code }
            subjects: [{ kind: ServiceAccount, name: my-operator, namespace: default }]
      - kubectl apply -f crd.yaml -f role.yaml -f code.yaml -f pod.yaml
      - kubectl apply -f object.yaml
      - wait: { objects: ConfigMap/hello }
    edit: [crd.yaml, object.yaml, role.yaml, code.yaml, pod.yaml]
    speed: 2
    prepareReason: The last Shop is gone, so its operator makes way for yours.
    assumes: { intro: [my-operator] }
    intro: These files make `my-operator` turn a Note into a ConfigMap. Adapt the first four to your own idea, such as a Database or a nightly Report.
    tasks:
      - text: In `crd.yaml`, name your kind and its fields, and apply. Common types are `string`, `integer` and `boolean`.
        until: { objects: CustomResourceDefinition, where: { spec.names.kind: { not: Note } }, count: 2.. }
        hints:
          - when: { output: spec.names.plural, latest: true }
            text: The plural is written in lower case, and `metadata.name` is that plural followed by `.example.com`.
          - text: Replace `Note` once and `notes` twice. Then list your fields where `text` is. A list has the type `array`, and its entries are described in `items`.
        solution:
          - write:
              crd.yaml: |
                # The name is the plural, a dot and the group.
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata:
                  name: reports.example.com
                spec:
                  group: example.com
                  # Cluster, if a child is a Namespace.
                  scope: Namespaced
                  names: { kind: Report, plural: reports }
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
                                schedule: { type: string }
                            status:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
          - kubectl apply -f crd.yaml
      - text: In `object.yaml`, describe one object of your kind, and apply.
        afterPrevious: true
        told: all
        until:
          - { ran: kubectl apply object.yaml, strict: true }
          - not: { file: object.yaml, contains: "kind: Note\n" }
        hints:
          - when: { output: unknown field, latest: true }
            text: Every field of the object has to be in the schema in `crd.yaml`.
          - text: Change the kind, the name and the fields below `spec`.
        solution:
          - write:
              object.yaml: |
                apiVersion: example.com/v1
                kind: Report
                metadata:
                  name: sales
                spec:
                  schedule: '0 6 * * *'
          - sleep 2; kubectl apply -f object.yaml
      - text: In `role.yaml`, allow your kind and each kind of child, and apply.
        afterPrevious: true
        told: [my-operator]
        until: { writes: ClusterRole/my-operator }
        hints:
          - text: Replace `notes` twice. The comment lists the API group of each kind of child.
        solution:
          - write:
              role.yaml: |
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRole
                metadata: { name: my-operator }
                rules:
                  # Your kind, by its plural.
                  - apiGroups: [example.com]
                    resources: [reports, reports/status]
                    verbs: [list, watch, patch]
                  # One rule for each group of children.
                  - apiGroups: [batch]
                    resources: [cronjobs]
                    verbs: [list, watch, create, patch, delete]
                # "": configmaps, secrets, services, pods,
                #   serviceaccounts, persistentvolumeclaims,
                #   namespaces, resourcequotas
                # apps: deployments, statefulsets
                # batch: jobs, cronjobs
                # networking.k8s.io: ingresses,
                #   networkpolicies
          - kubectl apply -f role.yaml
      - text: In `code.yaml`, change `watches`, return your children, and apply. For a new kind of child, type `const child = ` and, on a keyboard, press Ctrl-Space.
        afterPrevious: true
        told: [my-operator, report]
        until:
          succeeds: >-
            kubectl logs deployment/my-operator | grep ' INFO .*: created ' | grep -v ' INFO Note '
            && sleep 1 && kubectl logs deployment/my-operator --tail=1 | grep -v ' ERROR '
        hints:
          - text: A child is an ordinary manifest, written as a JavaScript object. Values in a ConfigMap or in `env` have to be strings. Errors appear in the code, below their line.
        solution:
          - write:
              code.yaml: |
                apiVersion: v1
                kind: ConfigMap
                metadata: { name: my-operator }
                data:
                  controller.js: |
                    const watches = { parent: 'Report', children: ['CronJob'] };

                    function sync({ parent }) {
                      const containers = [{ name: 'report', image: 'busybox:1.37', command: ['date'] }];
                      const template = { spec: { restartPolicy: 'Never', containers } };
                      const cronJob = {
                        apiVersion: 'batch/v1',
                        kind: 'CronJob',
                        metadata: { name: parent.metadata.name },
                        spec: { schedule: parent.spec.schedule, jobTemplate: { spec: { template } } },
                      };
                      return { children: [cronJob] };
                    }
          - kubectl apply -f code.yaml
    say: Your operator has made its first child. Change your object or delete a child, and watch it react.

  - name: A decision of its own
    prepare:
      - kubectl delete crd notes.example.com --ignore-not-found
    edit: [crd.yaml, object.yaml, role.yaml, code.yaml, pod.yaml]
    speed: 2
    prepareReason: The kind Note was only an example.
    intro: So far, your code only fills in fields. An operator can also decide which children should exist.
    tasks:
      - text: Give your kind a `boolean` field named `paused`. Set it to `true` in your object, and apply both files.
        until:
          succeeds: kubectl get crd -o name | cut -d/ -f2 | xargs -n1 kubectl get -o jsonpath='{.items[*].spec.paused}'
          contains: 'true'
        hints:
          - when: { output: unknown field, latest: true }
            text: Every field of the object has to be in the schema in `crd.yaml`.
          - text: 'Add `paused: { type: boolean }` beside your other fields in `crd.yaml`, and apply that file first.'
        solution:
          - write:
              crd.yaml: &crd |
                # The name is the plural, a dot and the group.
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata:
                  name: reports.example.com
                spec:
                  group: example.com
                  # Cluster, if a child is a Namespace.
                  scope: Namespaced
                  names: { kind: Report, plural: reports }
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
                                schedule: { type: string }
                                paused: { type: boolean }
                            status:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
              object.yaml: &object |
                apiVersion: example.com/v1
                kind: Report
                metadata:
                  name: sales
                spec:
                  schedule: '0 6 * * *'
                  paused: true
          - kubectl apply -f crd.yaml
          - sleep 2; kubectl apply -f object.yaml
      - text: In `code.yaml`, make `sync` leave out at least one child while the object is paused, and only then.
        afterPrevious: true
        # Whatever the kind is, a copy of the cluster tries both values and reads what the operator did last.
        until:
          succeeds: >-
            pause() { for kind in $(kubectl get crd -o name | cut -d/ -f2); do
            kubectl get "${kind}" -o name | xargs -r -n1 kubectl patch --type=merge -p "{\"spec\":{\"paused\":${1}}}"; done; sleep 2;
            kubectl logs deployment/my-operator | grep -E ' INFO .*: (created|deleted) ' | tail -n 1 | grep ": ${2} "; };
            pause false created && pause true deleted
        hints:
          - text: Every child that `sync` no longer returns is deleted. Read `parent.spec.paused`, and return a shorter list.
          - text: The check also tries `false`, and then the child has to exist.
        solution:
          - write:
              code.yaml: |
                apiVersion: v1
                kind: ConfigMap
                metadata: { name: my-operator }
                data:
                  controller.js: |
                    const watches = { parent: 'Report', children: ['CronJob'] };

                    function sync({ parent }) {
                      const containers = [{ name: 'report', image: 'busybox:1.37', command: ['date'] }];
                      const template = { spec: { restartPolicy: 'Never', containers } };
                      const cronJob = {
                        apiVersion: 'batch/v1',
                        kind: 'CronJob',
                        metadata: { name: parent.metadata.name },
                        spec: { schedule: parent.spec.schedule, jobTemplate: { spec: { template } } },
                      };
                      return { children: parent.spec.paused ? [] : [cronJob] };
                    }
              crd.yaml: *crd
              object.yaml: *object
              role.yaml: |
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRole
                metadata: { name: my-operator }
                rules:
                  # Your kind, by its plural.
                  - apiGroups: [example.com]
                    resources: [reports, reports/status]
                    verbs: [list, watch, patch]
                  # One rule for each group of children.
                  - apiGroups: [batch]
                    resources: [cronjobs]
                    verbs: [list, watch, create, patch, delete]
          - kubectl apply -f crd.yaml -f role.yaml -f code.yaml -f object.yaml || kubectl apply -f object.yaml
    say: You wrote no code that deletes anything. Set `paused` to `false`, and the child comes back. On a real cluster, Metacontroller runs such a function as a webhook; most operators are written in Go with Kubebuilder.
