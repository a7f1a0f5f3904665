lesson: 1
revision: 3
title: ConfigMaps
tagline: Where do my settings go?
description: You move the shop's greeting into a ConfigMap, and find out when a change reaches your customers.
minutes: 7
parts: [kubelet, apiserver]
explainedIn: [kubelet]
learned:
  - Keep settings in a ConfigMap, and give them to a container as variables.
  - Get a changed setting into the running app.
  - Recognise a pod that waits for its ConfigMap.
commands:
  - { run: kubectl exec deployment/shop -- printenv GREETING, text: Show the value that a container really has }
  - { run: kubectl get configmaps, text: List the ConfigMaps }
  - { run: kubectl rollout restart deployment shop, text: Replace all pods of a Deployment }
cluster: { workers: 2 }
files:
  config.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: shop-config
    data:
      GREETING: Summer sale
  shop.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: shop
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: shop
      template:
        metadata:
          labels:
            app: shop
        spec:
          containers:
            - name: shop
              lifecycle: # for smooth updates
                preStop:
                  sleep:
                    seconds: 2
              image: orrery/shop:1.1
stops:
  - name: Settings of their own
    view: idea/cluster
    show: [workers, users]
    edit: [config.yaml, shop.yaml]
    prepare:
      - kubectl create service nodeport shop --tcp=80:8080
      - apply: shop.yaml
      - wait: { endpoints: shop }
      - sleep 3
      - users: { to: Service/default/shop, via: kind-control-plane, perSecond: 4 }
      - wait: { requests: answered, count: 8.. }
    intro: The summer sale has begun, but your page does not say so. Settings that change often go into a ConfigMap, which is a list of keys and their values.
    docker: A ConfigMap is the cluster's `--env-file`.
    tasks:
      - text: Apply `config.yaml`, to store the greeting in the cluster.
        until: { objects: ConfigMap/shop-config }
        solution: [kubectl apply -f config.yaml]
      - text: Nothing uses it yet. Get the sale onto your sign. In `shop.yaml`, add `envFrom` below `image`, with the name of your ConfigMap.
        example: |
          envFrom:
            - configMapRef:
                name: mail-settings
        mark: 'image:'
        until:
          - { pods: app=shop, are: ready, where: { spec.containers.0.envFrom.*.configMapRef.name: shop-config } }
          - { pods: app=shop, are: old, count: 0 }
        hints:
          - when: { output: unknown field, latest: true }
            text: '`envFrom` lines up with `image`. Below it comes `- configMapRef:`, and `name` is indented two spaces further than `configMapRef`.'
          - when: { pods: app=shop, where: { status.containerStatuses.0.state.waiting.reason: CreateContainerConfigError } }
            text: The name below `configMapRef` matches no ConfigMap, so the new pod waits. Change it to yours, `shop-config`.
        solution:
          - write: &uses
              shop.yaml: |
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: shop
                spec:
                  replicas: 1
                  selector:
                    matchLabels:
                      app: shop
                  template:
                    metadata:
                      labels:
                        app: shop
                    spec:
                      containers:
                        - name: shop
                          lifecycle: # for smooth updates
                            preStop:
                              sleep:
                                seconds: 2
                          image: orrery/shop:1.1
                          envFrom:
                            - configMapRef:
                                name: shop-config
          - kubectl apply -f shop.yaml
    say: The sale is on. Each key of the ConfigMap has become a variable in the container.

  - name: The sale is over
    view: idea/config/Deployment/default/shop
    shop: true
    choices: { rules: later }
    edit: config.yaml
    mark: GREETING
    prepare:
      - write:
          config.yaml: |
            apiVersion: v1
            kind: ConfigMap
            metadata:
              name: shop-config
            data:
              GREETING: Summer sale
      - write: *uses
      - kubectl apply -f config.yaml -f shop.yaml; kubectl rollout status deployment shop
      # The reader's own pod stays, unless it has another greeting.
      - kubectl exec deployment/shop -- printenv GREETING | grep -qx 'Summer sale' || kubectl rollout restart deployment shop
      - kubectl rollout status deployment shop
    intro: Summer has ended, and every hour of sale now costs you money. The picture shows the ConfigMap, and what your container has.
    question:
      ask: You change a value in a ConfigMap that a pod uses as a variable, and do nothing else. What does the app see?
      answers:
        - text: The new value, right away
          misconception: config-updates-env
          reply: As in Docker, a process gets its variables once, when it starts.
          happens: { ran: kubectl exec, contains: Summer sale, count: 0 }
        - text: The new value, after an automatic restart
          reply: A Deployment replaces its pods when you change their description in it. You changed only the ConfigMap.
          happens: [{ pods: app=shop, are: new }, { ran: kubectl exec, contains: Summer sale, count: 0 }]
        - text: Still the old value
          right: true
          happens: { ran: kubectl exec, contains: Summer sale }
      evidence: { text: The container kept "Summer sale" until you replaced its pod., mark: Summer }
    tasks:
      - text: Change the greeting to `Autumn is here`, and apply the file.
        until: { objects: ConfigMap/shop-config, where: { data.GREETING: { exists: true, not: Summer sale } } }
        solution:
          - write:
              config.yaml: |
                apiVersion: v1
                kind: ConfigMap
                metadata:
                  name: shop-config
                data:
                  GREETING: Autumn is here
          - kubectl apply -f config.yaml
      - text: Ask the container what it has.
        example: kubectl exec deployment/shop -- printenv GREETING
        afterPrevious: true
        showsAnswer: true
        until: { any: [{ ran: kubectl exec }, { pods: app=shop, are: old, count: 0 }] }
        solution: [kubectl exec deployment/shop -- printenv GREETING]
      - text: Only a new container gets the new value. End the sale with this command, which starts a new pod before it stops the old one.
        afterPrevious: true
        example: kubectl rollout restart deployment shop
        until: [{ pods: app=shop, are: old, count: 0 }, { endpoints: shop }, { reaches: Service/default/shop, contains: Summer sale (, count: 0 }]
        solution: [kubectl rollout restart deployment shop]
    say: Change the ConfigMap, then restart the Deployment. It is easy to forget the second step.

  - name: Tidied away
    touch: [replace]
    prepare:
      # With the key named in the template, the picture can still show the variable once the ConfigMap is gone.
      - apply: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: shop
          spec:
            replicas: 1
            selector:
              matchLabels:
                app: shop
            template:
              metadata:
                labels:
                  app: shop
              spec:
                containers:
                  - name: shop
                    lifecycle: # for smooth updates
                      preStop:
                        sleep:
                          seconds: 2
                    image: orrery/shop:1.1
                    env:
                      - name: GREETING
                        valueFrom:
                          configMapKeyRef: { name: shop-config, key: GREETING }
      - kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"shop","envFrom":null}]}}}}'
      - kubectl rollout status deployment shop
      - wait: { pods: app=shop, are: leaving, count: 0 }
    intro: A colleague is tidying up the cluster, and thinks that nobody needs this ConfigMap.
    question:
      ask: A new pod takes its variables from a ConfigMap that does not exist. What does it do?
      answers:
        - text: It waits until the ConfigMap exists
          right: true
          happens: { pods: app=shop, where: { status.phase: Pending } }
        - text: It starts without those variables
          reply: The app could do harm without its settings, so the node does not start it.
          happens: { pods: app=shop, are: ready }
        - text: It fails for good, and has to be deleted
          misconception: order-matters
          reply: The node keeps trying, so it does not matter which of the two is created first.
          happens: { pods: app=shop, where: { status.phase: Failed } }
      evidence: { text: kubectl shows such a pod as `CreateContainerConfigError`. }
    tasks:
      - text: Be that colleague, and use kubectl to delete the ConfigMap `shop-config`.
        until: { objects: ConfigMap/shop-config, count: 0 }
        hints:
          - text: The verb is `delete`, the type is `configmap`, and the name is `shop-config`.
        solution: [kubectl delete configmap shop-config]
      - text: The running pod has its copy, so all looks well. Now press "Replace the pod".
        afterPrevious: true
        until: [{ pods: app=shop, where: { status.containerStatuses.0.state.waiting.reason: CreateContainerConfigError } }, { endpoints: shop, count: 0 }]
        solution: [kubectl delete pods -l app=shop]
    say: A missing ConfigMap can go unnoticed for weeks, until the next pod starts. That pod waits, and starts by itself once the ConfigMap is back.

  - name: 'Puzzle: soup of the day'
    view: idea/cluster
    show: [workers, users]
    shop: false
    edit: [config.yaml, shop.yaml]
    prepare:
      - kubectl delete deployment shop --ignore-not-found --cascade=foreground
      - write:
          config.yaml: |
            apiVersion: v1
            kind: ConfigMap
            metadata:
              name: shop-config
            data:
              GREETING: Hot tea for cold days
          shop.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: shop
            spec:
              replicas: 1
              selector:
                matchLabels:
                  app: shop
              template:
                metadata:
                  labels:
                    app: shop
                spec:
                  containers:
                    - name: shop
                      lifecycle: # for smooth updates
                        preStop:
                          sleep:
                            seconds: 2
                      image: orrery/shop:1.1
                      envFrom:
                        - configMapRef:
                            name: soup-config
      - kubectl delete configmap soup-config --ignore-not-found; kubectl create configmap soup-config --save-config --from-literal='GREETING=Soup! Pay the cook'
      - kubectl apply -f config.yaml -f shop.yaml; kubectl rollout status deployment shop
      - sleep 8
    intro: Winter has come, and your ConfigMap is back with a new greeting. But look at your sign! "I never touched your ConfigMap," says the cook, and for once it is true.
    wrongPage: Pay the cook
    cook:
      taunt: Read your ConfigMap as often as you like.
      defeat: But it was such a good soup.
    tasks:
      - text: Get "Hot tea for cold days" from your ConfigMap onto your sign.
        until:
          - { endpoints: shop }
          - { reaches: Service/default/shop, contains: Hot tea }
          - any:
              - { objects: Deployment/shop, where: { spec.template.spec.containers.0.envFrom.*.configMapRef.name: shop-config } }
              - { objects: Deployment/shop, where: { spec.template.spec.containers.0.env.*.valueFrom.configMapKeyRef.name: shop-config } }
        hints:
          - when: { objects: Deployment/shop, count: 0 }
            text: The soup is gone, and so is your shop. Bring it back from `shop.yaml`, but read that file first.
          - when: { pods: app=shop, where: { status.containerStatuses.0.state.waiting.reason: CreateContainerConfigError } }
            text: The new pod waits for a ConfigMap that does not exist. Make the Deployment ask for yours.
          - when: [{ objects: ConfigMap/soup-config, count: 0 }, &cooks { objects: Deployment/shop, where: { spec.template.spec.containers.0.envFrom.0.configMapRef.name: soup-config } }]
            text: His ConfigMap is gone, but the running container keeps its copy. And what will the next pod ask for?
          - when: [{ objects: ConfigMap/soup-config, where: { data.GREETING: { contains: Hot tea } } }, *cooks]
            text: You have put tea in his soup! But that ConfigMap is his, and he can change it back. Make the shop read yours.
          - when: [{ pods: app=shop, are: new }, *cooks, { objects: ConfigMap/soup-config, where: { data.GREETING: { contains: Pay the cook } } }]
            text: '"A fresh pod, and fresh soup!" laughs the cook. Where does a new pod get its greeting from?'
          - when: [{ ran: kubectl apply, latest: true }, *cooks, { objects: ConfigMap/soup-config, where: { data.GREETING: { contains: Pay the cook } } }]
            text: '`shop-config` was right all along. But does the shop read it?'
          - text: '`kubectl describe pods` says where a container gets its variables from.'
          - text: The shop reads `soup-config`. Change that name to `shop-config` in `shop.yaml`, and apply the file.
        solution:
          - write: *uses
          - kubectl apply -f shop.yaml
    say: Tea is served. The cook had pointed your Deployment at a ConfigMap of his own. When a setting does not arrive, check which ConfigMap the pod reads, and when the pod started.
