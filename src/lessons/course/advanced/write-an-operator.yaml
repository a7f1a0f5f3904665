lesson: 2
revision: 4
title: Write an operator
tagline: How do I write a controller of my own?
description: You write the controller for the kind Shop, as one function in JavaScript.
minutes: 10
explainedIn: [controller-manager]
learned:
  - Write a function that returns the children that an object should have.
  - Report what exists in the object's status.
  - Find a mistake in a controller by its log.
commands:
  - { run: kubectl logs deployment/shop-operator, text: 'Read the errors of an operator, and what it has logged' }
  - { run: kubectl get shop berlin -o yaml, text: Show a custom resource with its status }
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
files:
  code.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata: { name: shop-operator }
    data:
      controller.js: |
        const watches = {
          parent: 'Shop',
          children: ['Deployment'],
        };

        function sync({ parent, children }) {
          return { children: [] };
        }
stops:
  - name: One function
    view: idea/cluster
    show: [workers, users, objects]
    objects: [used]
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
      - wait: { logs: app=shop-operator, contains: watching }
      - users: { to: Service/default/berlin, from: '*', via: '*', perSecond: 1 }
      - wait: { requests: ended, count: 3.. }
    edit: code.yaml
    assumes: { intro: [berlin, requests] }
    intro: Berlin's customers are waiting for their shop. The operator runs the code in this ConfigMap. Whenever a Shop or one of its children changes, it calls `sync` with that Shop as `parent`.
    tasks:
      - text: Add this line above `return`, and apply the file.
        example: console.log(parent.spec);
        until: { logs: app=shop-operator, contains: replicas }
        hints:
          - text: The line belongs inside `sync`, indented like `return`.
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
                      children: ['Deployment'],
                    };

                    function sync({ parent, children }) {
                      console.log(parent.spec);
                      return { children: [] };
                    }
          - kubectl apply -f code.yaml
      - text: The Shop's spec appears below that line. Now make a mistake on purpose, and apply again.
        afterPrevious: true
        example: console.log(parent.spek.open);
        until: { logs: app=shop-operator, contains: 'ERROR Shop' }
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
                      children: ['Deployment'],
                    };

                    function sync({ parent, children }) {
                      console.log(parent.spek.open);
                      return { children: [] };
                    }
          - kubectl apply -f code.yaml
    say: An error appears at its line too, and in `kubectl logs`. The operator keeps trying until the code works.

  - name: Return what should exist
    prepare:
      - write:
          code.yaml: |
            apiVersion: v1
            kind: ConfigMap
            metadata: { name: shop-operator }
            data:
              controller.js: |
                const watches = {
                  parent: 'Shop',
                  children: ['Deployment'],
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
                  return { children: [] };
                }
      - apply: code.yaml
    edit: code.yaml
    mark: 'return {'
    speed: 2
    prepareReason: Your deliberate mistake has been replaced by the next piece of code.
    assumes: { say: [requests] }
    intro: You never call the API. You return the children that should exist, as manifests, and the operator creates, changes or deletes whatever differs.
    tasks:
      - text: The code now describes a Deployment. Put `deployment` into the list that it returns, and apply.
        told: [Deployment]
        until:
          - { pods: app=berlin, are: ready }
          - { objects: Deployment/berlin, where: { metadata.ownerReferences.0.kind: Shop } }
        hints:
          - when: [{ objects: Deployment/berlin }, { pods: all, are: new }, { pods: all, where: { status.containerStatuses.0.state.waiting.reason: { oneOf: [ErrImagePull, ImagePullBackOff, CrashLoopBackOff] } }, count: 0 }]
            text: The Deployment exists, and its pod is starting.
          - text: 'The last line of `sync` becomes `return { children: [deployment] };`.'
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
                      children: ['Deployment'],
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
                      return { children: [deployment] };
                    }
          - kubectl apply -f code.yaml
    say: The operator put the child into the Shop's namespace, and made the Shop its owner. The customers still need a Service.

  - name: Who sets the number?
    view: idea/replicas/Shop/default/berlin
    shop: true
    assumes: { intro: [2, 4, requests] }
    intro: The Shop asks for two replicas, but the code says 1. Customers are queueing, so you scale the Deployment by hand.
    introIf: { objects: Deployment/berlin, where: { spec.replicas: 1 } }
    question:
      ask: An operator's code gives a Deployment one replica. You scale that Deployment to four. How many does it end up with?
      answers:
        - text: Four
          reply: A change to a child calls `sync` again, and the code still says 1.
          happens: { objects: Deployment/berlin, where: { spec.replicas: 4 } }
        - text: As many as the Shop asks for
          reply: A field of the Shop means nothing until the code reads it.
          happens: { objects: Deployment/berlin, where: { spec.replicas: 2 } }
        - text: One
          right: true
          happens: { objects: Deployment/berlin, where: { spec.replicas: 1 } }
      evidence: { text: The operator set the number back at once. }
    tasks:
      - text: Scale the Deployment.
        example: kubectl scale deployment berlin --replicas=4
        told: [kubectl scale]
        until: [{ ran: kubectl scale, strict: true }, { logs: app=shop-operator, contains: had changed }]
        solution: [kubectl scale deployment berlin --replicas=4]
    say: The code has the last word on every field that it sets.

  - name: Read the parent
    edit: code.yaml
    mark: 'replicas:'
    speed: 2
    assumes: { say: [requests] }
    intro: '`parent` is the whole Shop, as `kubectl get -o yaml` shows it. Type `parent.spec.`, and the editor lists the fields from its CRD.'
    tasks:
      - text: Give the Deployment as many replicas as its Shop asks for.
        until:
          - { pods: app=berlin, are: ready, count: 2 }
          - succeeds: >-
              kubectl patch shop berlin --type=merge -p '{"spec":{"replicas":3}}'
              && sleep 2 && kubectl get deployment berlin -o jsonpath='{.spec.replicas}' | grep -x 3
        hints:
          - when: { objects: ConfigMap/shop-operator, where: { data.controller.js: { contains: 'replicas: 2' } } }
            text: That is right only for Berlin. Take the number from `parent`.
          - text: Replace the 1 with `parent.spec.replicas`.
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
                      children: ['Deployment'],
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
                      return { children: [deployment] };
                    }
          - kubectl apply -f code.yaml
    say: The same function now serves every Shop.

  - name: A second kind of child
    edit: code.yaml
    mark: const watches
    speed: 2
    assumes: { intro: [requests] }
    intro: Customers need a Service to reach the pods. `watches` names the parent's kind, and every kind of child.
    tasks:
      - text: Add this to `sync`, and return it too. Add `'Service'` to `watches`.
        example: |
          const service = {
            apiVersion: 'v1', kind: 'Service',
            metadata: { name },
            spec: { selector: labels,
              ports: [{ port: 8080 }] },
          };
        told: [Service]
        until:
          - { endpoints: berlin }
          - { objects: Service/berlin, where: { metadata.ownerReferences.0.kind: Shop } }
          - { load: failing, count: 0 }
        hints:
          - text: "Two lines change: `children: ['Deployment', 'Service']` in `watches`, and `children: [deployment, service]` in the result."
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
                      return { children: [deployment, service] };
                    }
          - kubectl apply -f code.yaml
    say: Any manifest that you can write can be a child, if the operator's role allows its kind.

  - name: Report back
    edit: code.yaml
    mark: 'return {'
    intro: '`children` holds the children that exist now, by kind and name. On the first call there are none, so read them with `?.`.'
    tasks:
      - text: 'Count the ready pods as below, and return `status: { ready }` beside `children`.'
        example: |
          const found = children.Deployment[name];
          const ready = found?.status?.readyReplicas ?? 0;
        until:
          - { objects: Shop/berlin, where: { status.ready: 2 } }
          - succeeds: >-
              kubectl cordon kind-worker kind-worker2 && kubectl delete pods -l app=berlin --wait=false
              && sleep 3 && kubectl get shop berlin -o jsonpath='{.status.ready}' | grep -x 0
        hints:
          - text: The number has to fall to 0 when no pod is ready, so read it from the Deployment.
          - text: 'The result becomes `{ children: [deployment, service], status: { ready } }`.'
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
          - kubectl apply -f code.yaml
    say: People write the spec, and the controller writes the status.

  - name: Closed for the night
    prepare:
      - kubectl patch shop berlin --type=merge -p '{"spec":{"open":false}}'
    edit: code.yaml
    mark: 'return {'
    assumes: { intro: [berlin, requests], say: [berlin, requests] }
    intro: Berlin has set `open` to `false`. It should keep its pods, but lose its Service.
    question:
      ask: A Service exists as a child. The next time, `sync` does not return it. What happens to it?
      answers:
        - text: It stays, because the code does not delete it
          reply: The list is the whole desired state, and not a list of things to add.
          happens: { objects: Service/berlin }
        - text: The operator deletes it
          right: true
          happens: [{ objects: Service/berlin, count: 0 }, { objects: Deployment/berlin }]
        - text: All children are deleted and created again
          reply: The operator writes only what differs, so the Deployment is left alone.
          happens: { pods: app=berlin, are: old, count: 0 }
      evidence: { text: 'One child was extra, so the operator deleted it.' }
    tasks:
      - text: Return the Service only while the Shop is open.
        told: [berlin]
        until:
          - { objects: Service/berlin, count: 0 }
          - { pods: app=berlin, are: ready, count: 2 }
          - succeeds: >-
              sleep 1 && ! kubectl get service berlin
              && kubectl patch shop berlin --type=merge -p '{"spec":{"open":true}}'
              && sleep 2 && kubectl get service berlin
        hints:
          - when: { objects: Service/berlin, count: 0 }
            text: The Service is gone. It has to depend on `parent.spec.open`, and the Deployment has to stay.
          - text: 'Choose the list with `parent.spec.open ? [deployment, service] : [deployment]`.'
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
                      const wanted = parent.spec.open ? [deployment, service] : [deployment];
                      return { children: wanted, status: { ready } };
                    }
          - kubectl apply -f code.yaml
    say: Berlin is closed for the night, and its pods are ready for the morning.

  - name: The next morning
    view: idea/cluster
    objects: [used, Deployment/shop-operator]
    speed: 2
    prepare:
      - sleep 10
    assumes: { intro: [berlin, requests] }
    intro: The customers are at the door. From now on, you change only the Shop, and your code does the rest.
    tasks:
      - text: Open Berlin again.
        example: |
          kubectl patch shop berlin --type=merge -p '{"spec":{"open":true}}'
        told: [berlin, open]
        until:
          - { objects: Shop/berlin, where: { spec.open: true } }
          - { rules: berlin }
          - { load: failing, count: 0 }
        solution:
          - kubectl patch shop berlin --type=merge -p '{"spec":{"open":true}}'
    say: You have written a whole operator.
