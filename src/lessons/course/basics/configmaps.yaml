lesson: 2
revision: 7
title: ConfigMaps
tagline: Where do my settings go?
description: You give the shop a new greeting with a ConfigMap, and find out when a change reaches your customers.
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
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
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
              envFrom:
                - configMapRef:
                    name: old-config
stops:
  - name: Settings of their own
    view: idea/cluster
    show: [workers, users, objects]
    objects: [used]
    edit: [config.yaml, shop.yaml]
    prepare:
      - kubectl create service nodeport shop --tcp=80:8080
      - kubectl create configmap old-config --from-literal='GREETING=Happy New Year'
      - apply: shop.yaml
      - wait: { endpoints: shop }
      - sleep 3
      - users: { to: Service/default/shop, via: '*', perSecond: 4 }
      - wait: { requests: answered, count: 8.. }
    assumes: { intro: [shop] }
    intro: It is July, and look at your page! Its greeting comes from the ConfigMap in the picture, a list of keys and values.
    docker: A ConfigMap is the cluster's `--env-file`.
    tasks:
      - text: Apply `config.yaml`, to store a ConfigMap of your own.
        told: [ConfigMap]
        until: { objects: ConfigMap/shop-config }
        solution: [kubectl apply -f config.yaml]
      - text: The shop still reads the old one. Change `shop.yaml` to get your sale onto the page.
        mark: configMapRef
        told: [shop]
        until:
          - { pods: app=shop, are: ready, where: { spec.containers.0.envFrom.*.configMapRef.name: shop-config } }
          - { pods: app=shop, are: old, count: 0 }
          - { pods: app=shop, are: leaving, count: 0 }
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
    say: The sale is on. `envFrom` turns each key of the ConfigMap into a variable in the container.
    sayIf: { objects: ConfigMap/shop-config, where: { data.GREETING: { exists: true } } }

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
    prepareReason: This step begins with the summer sale on your page.
    intro: Summer has ended, but your page still offers the sale.
    question:
      ask: You change a value in a ConfigMap that a pod uses as a variable, and do nothing else. What does the app see?
      answers:
        - text: The new value, right away
          misconception: config-updates-env
          reply: As in Docker, a process gets its variables once, when it starts.
          happens: { ran: kubectl exec, strict: true, contains: Summer sale, count: 0 }
        - text: The new value, after an automatic restart
          reply: A Deployment replaces its pods when you change its pod template. You changed only the ConfigMap.
          happens: [{ pods: app=shop, are: new }, { ran: kubectl exec, strict: true, contains: Summer sale, count: 0 }]
        - text: Still the old value
          right: true
          happens: { ran: kubectl exec, strict: true, contains: Summer sale }
      evidence: { text: The container kept "Summer sale" until you replaced its pod., mark: Summer }
    tasks:
      - text: Write a greeting for the autumn, and apply the file.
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
        until: { any: [{ ran: kubectl exec, strict: true }, { pods: app=shop, are: old, count: 0 }] }
        solution: [kubectl exec deployment/shop -- printenv GREETING]
      - text: Only a new container gets the new value. Replace the pod, and watch your page.
        afterPrevious: true
        example: kubectl rollout restart deployment shop
        until:
          - { pods: app=shop, are: old, count: 0 }
          - { endpoints: shop }
          - { reaches: Service/default/shop, contains: Summer sale (, count: 0 }
          - { objects: Deployment/shop, where: { spec.template.spec.containers.0.envFrom.*.configMapRef.name: shop-config, spec.template.spec.containers.0.env.GREETING.value: { exists: false } } }
        solution: [kubectl rollout restart deployment shop]
    say: Change the ConfigMap, then restart the Deployment. It is easy to forget the second step.

  - name: Tidied away
    touch: [replace]
    prepare:
      - wait: { pods: app=shop, are: leaving, count: 0 }
    assumes: { intro: [shop-config, shop] }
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
        told: all
        touch: false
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
                            name: shop-config
                        - configMapRef:
                            name: network
                        - configMapRef:
                            name: theme
      - apply: |
          apiVersion: v1
          kind: ConfigMap
          metadata: { name: network }
          data: { GREETING: Soup! Pay the cook, PORT: '9090' }
          ---
          apiVersion: v1
          kind: ConfigMap
          metadata: { name: theme }
          data: { COLOUR: green }
      - kubectl patch service shop -p '{"spec":{"ports":[{"port":80,"targetPort":9090}]}}'
      - kubectl apply -f config.yaml -f shop.yaml; kubectl rollout status deployment shop
      - sleep 8
    prepareReason: That was the cook, while you were not looking.
    assumes: { intro: [shop-config, shop], say: [network, requests] }
    intro: Your ConfigMap is back, it says tea, and the shop reads it. So why does your page say soup?
    wrongPage: Pay the cook
    cook:
      taunt: I always have the last word.
      defeat: But it was such a good soup.
    tasks:
      - text: Get the greeting from `shop-config` onto your page.
        told: [shop, shop-config]
        until:
          - { endpoints: shop }
          - { reaches: Service/default/shop, contains: Hot tea }
          - not: &copied
              any:
                - { objects: ConfigMap, where: { metadata.name: { not: shop-config }, data.GREETING: { contains: Hot tea } } }
                - { objects: Deployment/shop, where: { spec.template.spec.containers.0.env.GREETING.value: { exists: true } } }
          - any:
              - { objects: Deployment/shop, where: { spec.template.spec.containers.0.envFrom.*.configMapRef.name: shop-config } }
              - { objects: Deployment/shop, where: { spec.template.spec.containers.0.env.*.valueFrom.configMapKeyRef.name: shop-config } }
        hints:
          - when: { objects: Deployment/shop, count: 0 }
            text: The soup is gone, and so is your shop. Bring it back from `shop.yaml`, but read that file first.
          - when: { pods: app=shop, where: { status.containerStatuses.0.state.waiting.reason: CreateContainerConfigError } }
            text: The new pod waits for a ConfigMap that does not exist. Make the Deployment ask for yours.
          - when: [{ objects: ConfigMap/network, count: 0 }, { pods: app=shop, are: old }]
            text: The running container still says soup, and a new one needs another setting from `network`. Turn back time.
            rewind: true
          - when: *copied
            text: That is a copy, so your next change to `shop-config` would not arrive either. Remove it.
          - when: [{ logs: app=shop, contains: port 8080 }, { load: failing }, { objects: ConfigMap/network, where: { data.PORT: { exists: true } } }]
            text: No soup, but no page either! The shop needed one of those settings. Read them with `kubectl describe configmap network`.
          - when: [{ logs: app=shop, contains: port 8080 }, { load: failing }]
            text: The shop needed one of the settings in `network`, and that setting is gone. Turn back time.
            rewind: true
          - when: [{ objects: ConfigMap/network, where: { data.GREETING: { exists: false } } }, { pods: app=shop, are: new, count: 0 }]
            text: His greeting is gone, but the page still shows it. When does a container read its variables?
          - when: { output: Pay the cook, latest: true }
            text: There is the soup! If two ConfigMaps have the same key, which one wins?
          - when: [{ pods: app=shop, are: old, count: 0 }, { pods: app=shop, count: 1 }, { reaches: Service/default/shop, contains: Pay the cook }]
            text: '"A fresh pod, and fresh soup!" laughs the cook. Where does a new pod get its greeting from?'
          - when: { output: shop-config unchanged, strict: true, latest: true }
            text: '`shop-config` was right all along. What else does the shop read?'
          - text: '`shop.yaml` names three ConfigMaps. Look into each with `kubectl describe configmap NAME`.'
          - text: The shop needs `PORT` from `network`. Keep all three, and change their order.
        solution:
          - write:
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
                                name: network
                            - configMapRef:
                                name: theme
                            - configMapRef:
                                name: shop-config
          - kubectl apply -f shop.yaml
    say: Tea is served. The cook had hidden a second `GREETING` in `network`, and the last ConfigMap in `envFrom` wins.
