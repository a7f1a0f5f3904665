lesson: 2
revision: 3
title: Custom resources and operators
tagline: Can Kubernetes learn a kind of my own?
description: You teach the cluster the kind Shop, and install the operator that brings it to life.
minutes: 7
explainedIn: [api-server, controller-manager]
learned:
  - Add a kind of your own with a CustomResourceDefinition.
  - Explain why its objects do nothing without a controller.
  - Name the parts of an operator, which are a pod, its code and its permissions.
commands:
  - { run: kubectl get crds, text: List the kinds that were added to the cluster }
  - { run: kubectl explain shop.spec, text: Show the fields of a custom kind }
  - { run: kubectl logs deployment/shop-operator, text: See what an operator has done }
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
files:
  shop.yaml: |
    apiVersion: example.com/v1
    kind: Shop
    metadata:
      name: berlin
    spec:
      replicas: 2
  crd.yaml: |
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
                    replicas: { type: integer, maximum: 5 }
                status:
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
  operator.yaml: |
    # The pod, with its code and its identity.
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
    ---
    # The code.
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
    ---
    # What it may do.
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
    ---
    apiVersion: v1
    kind: ServiceAccount
    metadata: { name: shop-operator, namespace: default }
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: { name: shop-operator }
    roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: shop-operator }
    subjects: [{ kind: ServiceAccount, name: shop-operator, namespace: default }]
stops:
  - name: One file for each town
    view: idea/cluster
    show: [workers, users, objects]
    objects: [used]
    prepare:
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
      - users: { to: Service/default/shop, perSecond: 2 }
      - wait: { requests: answered, count: 4.. }
    edit: shop.yaml
    assumes: { intro: [shop], say: [shop] }
    intro: Your shop needed a Deployment and a Service. Twenty more towns want a shop, and you would rather write six lines for each.
    tasks:
      - text: Apply the file, and see what the cluster makes of it.
        until: { output: no matches for kind }
        solution: [kubectl apply -f shop.yaml]
    say: The API server knows no kind named Shop. You can teach it one.

  - name: Define the kind
    edit: crd.yaml
    mark: 'kind: Shop'
    assumes: { say: [shop] }
    intro: A CustomResourceDefinition, or CRD, adds a kind to the API. It gives the kind's names, and a schema for its fields.
    tasks:
      - text: Apply the definition.
        told: [CustomResourceDefinition]
        until: { objects: CustomResourceDefinition/shops.example.com }
        solution: [kubectl apply -f crd.yaml]
      - text: Ask kubectl about the new kind.
        afterPrevious: true
        example: kubectl explain shop.spec
        until: { ran: kubectl explain, strict: true, contains: replicas }
        solution: [sleep 2, kubectl explain shop.spec]
    say: kubectl now treats Shop like any built-in kind.

  - name: The first Shop
    edit: shop.yaml
    assumes: { intro: [berlin, shop, 2], say: [shop] }
    intro: The Shop `berlin` asks for two replicas.
    question:
      ask: A cluster has only the CRD of a kind. You create an object of it with `replicas` set to 2. What happens?
      answers:
        - text: Two pods start
          reply: To the API server, `replicas` is only a number in an object. Some controller has to act on it.
          happens: { pods: app=berlin, count: 2 }
        - text: The object is stored, and that is all
          right: true
          happens: [{ objects: Shop/berlin }, { pods: app=berlin, count: 0 }]
        - text: It is refused, because it names no image
          reply: The API server checks only the schema in the CRD, and that asks for no image.
          happens: { objects: Shop/berlin, count: 0 }
      evidence: { text: 'The Shop exists, and it has no pods.' }
    tasks:
      - text: Apply the Shop again.
        target: false
        told: all
        until: { objects: Shop/berlin }
        solution: [kubectl apply -f shop.yaml]
    say: An object of a custom kind is called a custom resource. By itself it is only data.

  - name: Checked, but not acted on
    view: idea/replicas/Shop/default/berlin
    edit: shop.yaml
    mark: replicas
    assumes: { intro: [shop, 50] }
    intro: Nobody reads the Shop yet. The API server does check it, though, and the schema allows at most five replicas.
    tasks:
      - text: Ask for 50 replicas, and apply the file.
        until: { output: should be less than or equal to 5 }
        solution:
          - write:
              shop.yaml: |
                apiVersion: example.com/v1
                kind: Shop
                metadata:
                  name: berlin
                spec:
                  replicas: 50
          - kubectl apply -f shop.yaml
    say: A CRD gives you storage, validation and kubectl. It gives you no behaviour.

  - name: Install the operator
    prepare:
      - write:
          shop.yaml: |
            apiVersion: example.com/v1
            kind: Shop
            metadata:
              name: berlin
            spec:
              replicas: 2
      - kubectl apply -f shop.yaml
    edit: operator.yaml
    speed: 2
    prepareReason: The Shop asks for two replicas again, which the schema allows.
    assumes: { say: [shop] }
    intro: An operator is a controller for a custom kind. It is an ordinary pod, with code that watches Shops, and with permission to create their parts.
    tasks:
      - text: Scroll through the operator's parts, and apply them.
        told: [controller, code]
        until:
          - { pods: app=berlin, are: ready, count: 2 }
          - { objects: Deployment/berlin, where: { metadata.ownerReferences.0.kind: Shop } }
        hints:
          - when: [{ objects: Deployment/shop-operator }, { pods: all, are: new }]
            text: The operator's pod is starting. Watch the picture.
        solution: [kubectl apply -f operator.yaml]
      - text: Read what it has done.
        afterPrevious: true
        example: kubectl logs deployment/shop-operator
        mark: created
        until: { ran: kubectl logs, strict: true, contains: created }
        solution: [kubectl logs deployment/shop-operator]
    say: The operator found the Shop that was waiting, and gave it a Deployment and a Service. These are its children.

  - name: Take a child away
    touch: [remove/Service/default/berlin]
    prepare:
      - sleep 15
    assumes: { intro: [berlin] }
    intro: A colleague is tidying up, and does not know who made the Service `berlin`.
    question:
      ask: An operator has created a Service for a custom resource. Somebody deletes that Service. What happens?
      answers:
        - text: It stays deleted until the Shop is applied again
          reply: An operator is not an installer that runs once. It watches the children too.
          happens: { objects: Service/berlin, count: 0 }
        - text: The Shop is deleted with it
          reply: Children are deleted with their owner, but never the other way round.
          happens: { objects: Shop/berlin, count: 0 }
        - text: The operator creates it again
          right: true
          happens: [{ objects: Shop/berlin }, { objects: Service/berlin }]
      evidence: { text: 'The operator saw that a child was missing, and created it.' }
    tasks:
      - text: In the picture, press the bin on the Service to delete it.
        told: [berlin]
        until: { objects: Service/berlin, are: new, where: { metadata.ownerReferences.0.kind: Shop } }
        solution: [kubectl delete service berlin]
    say: It is the same loop that replaces the pods of a Deployment.

  - name: The next town
    view: idea/cluster
    objects: [used, Deployment/shop-operator]
    edit: shop.yaml
    speed: 2
    assumes: { intro: [berlin, shop, lisbon, 3, requests], say: [shop] }
    intro: Berlin is closing, and Lisbon is opening.
    tasks:
      - text: Open a Shop named `lisbon`, with three replicas.
        told: [lisbon, berlin, replicas, Shop]
        until:
          - { pods: app=lisbon, are: ready, count: 3 }
          - { objects: Shop/lisbon, where: { spec.replicas: 3 } }
          - { objects: Deployment/lisbon, where: { metadata.ownerReferences.0.kind: Shop } }
        hints:
          - text: Change the name and the number in the file, and apply it.
        solution:
          - write:
              shop.yaml: |
                apiVersion: example.com/v1
                kind: Shop
                metadata:
                  name: lisbon
                spec:
                  replicas: 3
          - kubectl apply -f shop.yaml
      - text: Remove everything that belongs to Berlin, with one command.
        told: [berlin]
        until:
          - { objects: Shop/berlin, count: 0 }
          - { pods: app=berlin, count: 0 }
          - { objects: Deployment/berlin, count: 0 }
          - { objects: Service/berlin, count: 0 }
          - { pods: app=berlin, are: leaving, count: 0 }
        always:
          - holds: { objects: CustomResourceDefinition/shops.example.com }
            broken: Deleting the CRD deletes the Shops of all towns.
        hints:
          - when: [{ objects: Shop/berlin }, { writes: Deployment/berlin }]
            text: The operator brings a child back as long as its Shop exists.
          - text: Delete the Shop itself.
        solution: [kubectl delete shop berlin]
    say: Each child names its Shop in an owner reference, so the garbage collector removed them with it. Next you write this operator yourself.
