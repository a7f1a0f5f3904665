lesson: 1
title: How to debug
tagline: It does not work. Where do I look?
description: 'You fix the shop three times, with a routine that finds most faults: get, describe, logs, and then the Service.'
minutes: 10
parts: [kubectl, kubelet, services]
explainedIn: [kubelet, service, apply]
cluster: { workers: 2 }
files:
  app.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: shop-config
    data:
      GREETING: Hello
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: shop
    spec:
      replicas: 2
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
              image: orrery/shop:11
              envFrom:
                - configMapRef:
                    name: shop-config
              readinessProbe:
                httpGet:
                  path: /healthz
                  port: 8080
                periodSeconds: 5
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: shop
    spec:
      selector:
        app: shop
      ports:
        - port: 80
          targetPort: 8080
stops:
  - name: Start with get
    view: apps
    objects: [Deployment/shop, Service/shop, ConfigMap]
    edit: app.yaml
    request: kubectl exec client -- curl -sS -m 3 shop
    prepare:
      - apply: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: stock
          spec:
            replicas: 1
            selector:
              matchLabels:
                app: stock
            template:
              metadata:
                labels:
                  app: stock
              spec:
                containers:
                  - name: stock
                    image: orrery/stock:1.0
          ---
          apiVersion: v1
          kind: Service
          metadata:
            name: stock
          spec:
            selector:
              app: stock
            ports:
              - port: 80
                targetPort: 8080
      - kubectl run client --image=curlimages/curl:8.17.0 -- sleep infinity
      - apply: app.yaml
      - sleep 20
    intro: Work from the pod outwards. `get pods` shows how far a pod has come, and the events in `describe` say what stops it.
    tasks:
      - text: Find the message that says why the pods do not start.
        until: { output: Failed to pull image }
        hints:
          - text: '`kubectl describe pods -l app=shop`, or `kubectl get events`.'
        solution: [kubectl describe pods -l app=shop | grep Failed]
      - text: Fix the file. The shop should run version 1.1.
        until: [{ endpoints: shop }, { reaches: 'http://shop', from: client }]
        solution:
          - write:
              app.yaml: |
                apiVersion: v1
                kind: ConfigMap
                metadata:
                  name: shop-config
                data:
                  GREETING: Hello
                ---
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: shop
                spec:
                  replicas: 2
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
                          image: orrery/shop:1.1
                          envFrom:
                            - configMapRef:
                                name: shop-config
                          readinessProbe:
                            httpGet:
                              path: /healthz
                              port: 8080
                            periodSeconds: 5
                ---
                apiVersion: v1
                kind: Service
                metadata:
                  name: shop
                spec:
                  selector:
                    app: shop
                  ports:
                    - port: 80
                      targetPort: 8080
          - kubectl apply -f app.yaml
    say: Pending points to scheduling, ImagePullBackOff to the image, and CreateContainerConfigError to a missing ConfigMap or Secret.

  - name: It keeps crashing
    intro: Version 3.0 is back, and its pod restarts again and again.
    prepare:
      - apply: |
          apiVersion: v1
          kind: ConfigMap
          metadata:
            name: shop-config
          data:
            GREETING: Hello
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: shop
          spec:
            replicas: 2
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
                    image: orrery/shop:3.0
                    envFrom:
                      - configMapRef:
                          name: shop-config
                    readinessProbe:
                      httpGet:
                        path: /healthz
                        port: 8080
                      periodSeconds: 5
      - wait: { restarts: app=shop, count: 2.. }
    let:
      pod: { pods: app=shop, are: unready, take: metadata.name }
    question:
      ask: A program exits with an error message right after each start. Where do you find that message?
      answers:
        - text: In the pod's events
          misconception: Events contain a container's output.
          happens: { ran: kubectl events, contains: baskets }
        - text: In the container's logs
          right: true
          happens: { ran: kubectl logs, contains: baskets }
        - text: Nowhere, because the container has ended
          misconception: Logs disappear when a container exits.
          happens: { output: baskets, count: 0 }
      evidence: { text: 'The log has the program’s own message.', mark: 'cannot start', look: [Pod/default/$pod] }
    do: [kubectl events --for pod/$pod | tail -2, kubectl logs $pod]
    until: { output: baskets }
    say: Events say what Kubernetes did, and logs say what your program did. After a restart, `logs --previous` shows the run that crashed.

  - name: Two faults
    edit: app.yaml
    request: kubectl exec client -- curl -sS -m 3 shop
    prepare:
      - kubectl delete deployment shop --ignore-not-found
      - write:
          app.yaml: |
            apiVersion: v1
            kind: ConfigMap
            metadata:
              name: shop-config
            data:
              GREETING: Hello
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: shop
            spec:
              replicas: 2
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
                      image: orrery/shop:1.1
                      envFrom:
                        - configMapRef:
                            name: shop-settings
                      readinessProbe:
                        httpGet:
                          path: /healthz
                          port: 80
                        periodSeconds: 5
            ---
            apiVersion: v1
            kind: Service
            metadata:
              name: shop
            spec:
              selector:
                app: shop
              ports:
                - port: 80
                  targetPort: 8080
      - kubectl apply -f app.yaml
      - sleep 20
    intro: One fault often hides another. After each fix, begin again with `get pods`.
    tasks:
      - text: Get the shop to answer with its greeting "Hello", and keep its readiness probe.
        until:
          - { pods: app=shop, are: ready, where: { spec.containers.0.readinessProbe: { exists: true } } }
          - { reaches: 'http://shop', from: client, contains: Hello }
        hints:
          - when: { objects: Deployment/shop, where: { spec.template.spec.containers.0.readinessProbe: { exists: false } } }
            text: Removing the probe hides the fault. Put it back, and correct it.
          - text: Compare the name in the pod's events with `kubectl get configmaps`.
          - text: Running with READY 0/1 means that the probe fails. The logs say on which port the shop listens.
        solution:
          - write:
              app.yaml: |
                apiVersion: v1
                kind: ConfigMap
                metadata:
                  name: shop-config
                data:
                  GREETING: Hello
                ---
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: shop
                spec:
                  replicas: 2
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
                          image: orrery/shop:1.1
                          envFrom:
                            - configMapRef:
                                name: shop-config
                          readinessProbe:
                            httpGet:
                              path: /healthz
                              port: 8080
                            periodSeconds: 5
                ---
                apiVersion: v1
                kind: Service
                metadata:
                  name: shop
                spec:
                  selector:
                    app: shop
                  ports:
                    - port: 80
                      targetPort: 8080
          - kubectl apply -f app.yaml
    say: Running does not mean ready. Always read the READY column too.

  - name: All green
    intro: The pods are running and ready. Somebody has changed the Service.
    prepare:
      - write:
          app.yaml: |
            apiVersion: v1
            kind: ConfigMap
            metadata:
              name: shop-config
            data:
              GREETING: Hello
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: shop
            spec:
              replicas: 2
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
                      image: orrery/shop:1.1
                      envFrom:
                        - configMapRef:
                            name: shop-config
                      readinessProbe:
                        httpGet:
                          path: /healthz
                          port: 8080
                        periodSeconds: 5
            ---
            apiVersion: v1
            kind: Service
            metadata:
              name: shop
            spec:
              selector:
                app: store
              ports:
                - port: 80
                  targetPort: 80
      - kubectl apply -f app.yaml
      - kubectl rollout status deployment shop
    question:
      ask: An app's pods are ready, but its Service's selector matches none of them. Which command shows the problem?
      answers:
        - text: '`kubectl get pods`'
          misconception: A pod's status says whether it can be reached.
          happens: { pods: app=shop, are: unready }
        - text: '`kubectl logs`'
          misconception: Failed requests always reach the app's log.
          happens: { ran: kubectl logs, contains: refused }
        - text: '`kubectl describe service`'
          right: true
          happens: { endpoints: shop, count: 0 }
      evidence: { text: The list of endpoints is empty., mark: Endpoints, look: [Service/default/shop] }
    do:
      - kubectl get pods -l app=shop
      - kubectl logs deployment/shop --tail=1
      - kubectl describe service shop | grep -E 'Selector|Endpoints'
    until: { output: Endpoints }
    say: No endpoints means a wrong selector or no ready pod. Endpoints without answers point to the port, or to a NetworkPolicy.

  - name: On your own
    edit: app.yaml
    request: kubectl exec client -- curl -sS -m 3 shop
    intro: This is the last step of the course. The challenges under "Practise" have many more clusters to fix.
    tasks:
      - text: Get the shop to answer again.
        until: [{ endpoints: shop }, { reaches: 'http://shop', from: client, contains: pod shop- }]
        hints:
          - when: { objects: Service/shop, where: { spec.selector.app: stock } }
            text: 'The Service now leads to the pods of the stock service. The shop''s pods have another label.'
          - when: { endpoints: shop }
            text: The Service has endpoints now. If they do not answer, what else can be wrong?
          - text: Compare the Service's selector with the pods' labels, and its `targetPort` with the port in the logs.
        solution:
          - write:
              app.yaml: |
                apiVersion: v1
                kind: ConfigMap
                metadata:
                  name: shop-config
                data:
                  GREETING: Hello
                ---
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: shop
                spec:
                  replicas: 2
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
                          image: orrery/shop:1.1
                          envFrom:
                            - configMapRef:
                                name: shop-config
                          readinessProbe:
                            httpGet:
                              path: /healthz
                              port: 8080
                            periodSeconds: 5
                ---
                apiVersion: v1
                kind: Service
                metadata:
                  name: shop
                spec:
                  selector:
                    app: shop
                  ports:
                    - port: 80
                      targetPort: 8080
          - kubectl apply -f app.yaml
    say: Get, describe, logs, and then the Service. You can now deploy an app, keep it running, and find out why it is not.
