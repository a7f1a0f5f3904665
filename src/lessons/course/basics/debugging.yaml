lesson: 2
revision: 6
title: How to debug
tagline: It does not work. Where do I look?
description: 'You rescue the shop four times, with a routine that finds most faults: get, describe, logs, and then the Service.'
minutes: 10
parts: [kubectl, kubelet, services]
explainedIn: [kubelet, service, apply]
learned:
  - Work from the pod outwards, with get, describe, logs and then the Service.
  - Tell a pod that cannot start from one that crashes, and from one that is not ready.
  - Test a pod without its Service.
commands:
  - { run: kubectl describe pods -l app=shop --show-events, text: Show what Kubernetes did with an app's pods }
  - { run: kubectl logs deployment/shop, text: Show what the program itself printed }
  - { run: 'kubectl port-forward deployment/shop 8080:8080', text: Open a tunnel from your computer to a pod }
  - { run: kubectl describe service shop, text: Show a Service's selector and the pods that it has found }
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
files:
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
              envFrom:
                - configMapRef: { name: shop-config }
                - secretRef: { name: payment }
              image: orrery/shop:1.1
              resources:
                requests:
                  memory: 256Gi
stops:
  - name: It does not start
    view: idea/cluster
    show: [workers, users, objects]
    objects: [used]
    edit: shop.yaml
    prepare:
      - kubectl create configmap shop-config --from-literal='GREETING=Welcome to the shop'
      - kubectl create secret generic payment --from-literal=key=teapot123
      - apply: |
          apiVersion: v1
          kind: Service
          metadata:
            name: shop
          spec:
            type: NodePort
            selector:
              app: shop
            ports:
              - port: 80
                targetPort: 8080
      - apply: shop.yaml
      - sleep 20
      - kubectl create deployment stock --image=orrery/stock:1.0
      - kubectl expose deployment stock --port=80 --target-port=8080
      - wait: { rules: stock }
      - users: { to: Service/default/shop, via: '*', perSecond: 4 }
      - wait: { requests: unanswered, count: 8.. }
    assumes: { intro: [shop] }
    intro: It is the busiest day of the year, the shop is down, and there is a smell of soup. Stay calm. Begin with the pod, and work outwards to the Service.
    tasks:
      - text: First see how far the pod has got. List the pods, and read the STATUS column.
        mark: Pending
        until: { ran: kubectl get pods, strict: true }
        solution: [kubectl get pods]
      - text: Then ask why. Describe the pod, and read the events at the end.
        mark: Failed
        until: { any: [{ output: FailedScheduling }, { ran: kubectl describe, strict: true, contains: Failed }] }
        hints:
          - text: Run `kubectl describe pods -l app=shop --show-events`.
        solution: [kubectl describe pods -l app=shop --show-events]
      - text: Fix what the events complain about, and apply the file.
        told: [shop]
        until:
          - { endpoints: shop }
          - { objects: Deployment/shop, where: { status.readyReplicas: { atLeast: 1 }, spec.template.spec.containers.0.resources.requests.memory: { atLeast: 1Mi, below: 256Gi } } }
          - { requests: answered, count: 8.. }
        hints:
          - when: [{ endpoints: shop }, { not: { objects: Deployment/shop, where: { spec.template.spec.containers.0.resources.requests.memory: { atLeast: 1Mi } } } }]
            text: The pod starts, but it has next to no memory reserved. Keep the request, and write it in `Mi`.
          - text: No node has as much memory as the pod requests. Look at the unit.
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
                          envFrom:
                            - configMapRef: { name: shop-config }
                            - secretRef: { name: payment }
                          image: orrery/shop:1.1
                          resources:
                            requests:
                              memory: 256Mi
          - kubectl apply -f shop.yaml
    say: '`get` says where a pod is stuck, and `describe` says why. That explains most pods that never start.'

  - name: It keeps crashing
    view: idea/probes/Deployment/default/shop
    shop: true
    prepare:
      - kubectl delete deployment shop --ignore-not-found --cascade=foreground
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
                      envFrom:
                        - configMapRef: { name: shop-config }
                        - secretRef: { name: payment }
                      image: orrery/shop:3.0
      - kubectl apply -f shop.yaml
      - wait: { restarts: app=shop, count: 3.. }
    prepareReason: Somebody keeps tampering with your shop today.
    assumes: { intro: [nodes], say: ['1.1'] }
    intro: An hour later, somebody has released an unfinished version, which crashes after every start. The node waits longer each time, which kubectl calls `CrashLoopBackOff`.
    question:
      ask: A program exits with an error message right after each start. Where do you find that message?
      answers:
        - text: In the pod's events
          reply: The events say that the container is being restarted, but not what it printed.
          happens: { ran: kubectl describe, strict: true, contains: baskets }
        - text: In the container's logs
          right: true
          happens: { ran: kubectl logs, strict: true, contains: baskets }
        - text: Nowhere, because the container has ended
          reply: As in Docker, the logs of a container are still there after it has ended.
          happens: { output: baskets, count: 0 }
      evidence: { text: 'The log has the program’s own message.', mark: 'cannot start' }
    tasks:
      - text: Find the program's last words.
        told: [kubectl]
        until: { ran: kubectl, strict: true, contains: baskets }
        hints:
          - when: { any: [{ ran: kubectl describe, strict: true, latest: true }, { ran: kubectl events, strict: true, latest: true }, { ran: kubectl get events, strict: true, latest: true }] }
            text: The events say that the container is being restarted, but not what it printed.
          - text: Run `kubectl logs deployment/shop`.
        solution: [kubectl logs deployment/shop]
    say: Events say what Kubernetes did, and logs say what your program did. This version needs a developer, so you go back to 1.1.

  - name: Running, but no customers
    mark: readinessProbe
    edit: shop.yaml
    prepare:
      - kubectl delete deployment shop --ignore-not-found --cascade=foreground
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
                      envFrom:
                        - configMapRef: { name: shop-config }
                        - secretRef: { name: payment }
                      image: orrery/shop:1.1
                      readinessProbe:
                        httpGet:
                          path: /healthz
                          port: 80
                        periodSeconds: 5
      - kubectl apply -f shop.yaml
      - sleep 30
    prepareReason: Somebody keeps tampering with your shop today.
    assumes: { intro: [shop, '1.1', requests] }
    intro: Version 1.1 is back, and its STATUS is Running. But READY says 0/1, and the shop is still closed.
    tasks:
      - text: Find out why, with `describe` and `logs`, and fix it. Keep the probe.
        told: [shop]
        until:
          - { pods: app=shop, are: ready, where: { spec.containers.0.readinessProbe: { exists: true } } }
          - { pods: app=shop, are: old, count: 0 }
          - { reaches: Service/default/shop }
        hints:
          - when: [{ endpoints: shop }, { objects: Deployment/shop, where: { spec.template.spec.containers.0.env.PORT.value: '80' } }, { load: failing }]
            text: The probe passes now, but the Service still sends customers to port 8080.
          - when: { objects: Deployment/shop, where: { spec.template.spec.containers.0.readinessProbe: { exists: false } } }
            text: Removing the probe hides the fault. Put it back, and correct it.
          - text: The events say which port the probe tries, and the logs say on which port the shop listens.
        solution:
          - write: &ready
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
                          envFrom:
                            - configMapRef: { name: shop-config }
                            - secretRef: { name: payment }
                          image: orrery/shop:1.1
                          readinessProbe:
                            httpGet:
                              path: /healthz
                              port: 8080
                            periodSeconds: 5
          - kubectl apply -f shop.yaml
    say: Running does not mean ready. Always read the READY column too.

  - name: All green, and still down
    view: idea/cluster
    shop: false
    prepare:
      - write: *ready
      - kubectl apply -f shop.yaml; kubectl rollout status deployment shop
      - write: &broken
          service.yaml: |
            apiVersion: v1
            kind: Service
            metadata:
              name: shop
            spec:
              type: NodePort
              selector:
                app: soup
              ports:
                - port: 80
                  targetPort: 80
      - kubectl apply -f service.yaml
      - sleep 10
    prepareReason: Somebody keeps tampering with your shop today.
    assumes: { intro: [shop, requests], say: [requests] }
    intro: The pod is running and ready, and yet nobody gets in. `kubectl port-forward` opens a tunnel from your computer straight to the pod, so you can test it without its Service.
    question:
      ask: A pod is ready, but no request reaches it through its Service. Which command is most likely to show why?
      answers:
        - text: '`kubectl get pods`'
          reply: A pod's status does not say whether any Service leads to it.
          happens: { pods: app=shop, are: unready }
        - text: '`kubectl logs`'
          reply: A request that never arrives leaves nothing in the logs.
          happens: { logs: app=shop, contains: refused }
        - text: '`kubectl describe service`'
          right: true
          happens: { endpoints: shop, count: 0 }
      evidence: { text: 'The list of endpoints is empty, so the Service has found no pod.', mark: Endpoints }
    tasks:
      - text: Open the tunnel, and then call the shop through it.
        example: |
          kubectl port-forward deployment/shop 8080:8080 &
          curl localhost:8080
        until: [{ output: Forwarding from }, { output: Welcome to the shop (version }]
        hints:
          - when: { ran: curl, strict: true, contains: Failed to connect, latest: true }
            text: Nothing listens on that port of your computer. Start the tunnel first, with `&` at the end so that it keeps running.
          - text: If the prompt has not come back, the tunnel runs in the foreground. Press Ctrl-C, and start it again with `&` at the end.
        solution:
          - kubectl port-forward deployment/shop 8080:8080 &
          - sleep 1; curl localhost:8080
      - text: The pod works. Go one step outwards, and describe the Service `shop`.
        mark: Endpoints
        until: { output: 'Endpoints:' }
        solution: [kubectl describe service shop]
    say: Endpoints are the ready pods that a Service has found. If there are none, check the selector. If there are some and nobody answers, check the port and the NetworkPolicies.

  - name: 'Puzzle: the cook''s last stand'
    objects: [Deployment/shop, Service/shop]
    edit: service.yaml
    prepare:
      - write: *ready
      - write: *broken
      - kubectl apply -f shop.yaml -f service.yaml; kubectl rollout status deployment shop
      - kubectl create namespace kitchen; kubectl create serviceaccount cook -n kitchen
      - kubectl create role cleaning --verb=get,patch,update --resource=services
      - kubectl create rolebinding cleaning --role=cleaning --serviceaccount=kitchen:cook
      - apply: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: cleaner, namespace: kitchen }
          spec:
            selector: { matchLabels: { app: cleaner } }
            template:
              metadata: { labels: { app: cleaner } }
              spec:
                serviceAccountName: cook
                terminationGracePeriodSeconds: 1
                containers:
                  - name: cleaner
                    image: alpine/kubectl:1.35.0
                    command:
                      - sh
                      - -c
                      - |
                        echo "Just cleaning. Nothing to see here."
                        while sleep 3; do
                          if kubectl get service shop -n default -o jsonpath='{.spec.selector}' | grep -q shop; then
                            sleep 8
                            kubectl set selector service shop app=soup -n default && echo "Soup again! The cook"
                          fi
                        done
      - wait: { pods: app=cleaner, namespace: kitchen, are: ready }
    prepareReason: That was the cook, while you were not looking.
    assumes: { intro: [shop, requests], say: [shop, requests] }
    intro: '"It was me all day!" shouts the cook. "Repair what you like. I can keep this up for ever." One fault often hides another, so check again after each fix.'
    cook:
      taunt: Go on, fix it. I will wait.
      defeat: That was my last trick.
    tasks:
      - text: Open the shop, and see to it that it stays open.
        told: [shop]
        until:
          - &stopped
            any:
              - - { not: { objects: Deployment/cleaner, namespace: kitchen, where: { spec.replicas: { above: 0 } } } }
                - { pods: app=cleaner, namespace: kitchen, count: 0 }
                - { pods: app=cleaner, namespace: kitchen, are: leaving, count: 0 }
              - { can: patch services, as: 'system:serviceaccount:kitchen:cook', count: 0 }
              - { objects: ServiceAccount/cook, namespace: kitchen, count: 0 }
          - { endpoints: shop }
          - { requests: answered, count: 14.. }
          - { load: failing, count: 0 }
        hints:
          - when: { objects: Deployment/shop, count: 0 }
            text: That was your own Deployment, and the cook is delighted. Turn back time.
            rewind: true
          - when: [{ endpoints: shop }, { objects: Service/shop, where: { spec.ports.0.targetPort: { not: 8080 } } }]
            text: The Service has endpoints now. If they do not answer, what else can be wrong?
          - when: [*stopped, { endpoints: shop, count: 0 }]
            text: The cook has been stopped, but his damage is still there. Repair the Service, and this time it will last.
          - when: [{ not: *stopped }, { pods: app=cleaner, namespace: kitchen, are: new }]
            text: '"You tried that in lesson 3!" laughs the cook. What keeps bringing his pod back?'
          - when: [{ not: *stopped }, { logs: app=cleaner, namespace: kitchen, contains: Soup again }, { endpoints: shop, count: 0 }]
            text: Your selector has changed back to `soup`! Something in this cluster undoes your work, and it need not be in your namespace.
          - when: [{ not: *stopped }, { endpoints: shop }]
            text: The shop is open. But why is the cook still smiling?
          - text: Compare the Service's selector with the pods' labels, and its `targetPort` with the port in the logs.
          - text: List the pods of all namespaces with `-A`, and read the logs of any that you did not start.
          - text: Remove the Deployment `cleaner` in `kitchen`, or take away its permissions. Then apply your Service again.
        solution:
          - kubectl delete deployment cleaner -n kitchen --ignore-not-found --cascade=foreground
          - write: &repaired
              service.yaml: |
                apiVersion: v1
                kind: Service
                metadata:
                  name: shop
                spec:
                  type: NodePort
                  selector:
                    app: shop
                  ports:
                    - port: 80
                      targetPort: 8080
          - kubectl apply -f service.yaml
    say: The shop stays open, and the cook has run out of tricks. When a fix does not last, look for the program that undoes it.

  - name: Tea and soup
    objects: [used, Deployment, Service, ConfigMap, Secret]
    edit: shop.yaml
    mark: GREETING
    prepare:
      - users: stop
      - apply: metrics-server.yaml
      # The controller is to run on a worker, so that the customers do not depend on the control plane's machine.
      - "sed -i 's|node-role.kubernetes.io/control-plane: .*|kubernetes.io/hostname: kind-worker|' examples/install/ingress-nginx.yaml"
      - kubectl apply -f examples/install/ingress-nginx.yaml
      - apply: |
          apiVersion: v1
          kind: PersistentVolumeClaim
          metadata: { name: orders }
          spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
      - kubectl delete rolebinding/cleaning role/cleaning namespace/kitchen --ignore-not-found
      - write: *repaired
      - write:
          shop.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: shop
            spec:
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
                      envFrom:
                        - configMapRef: { name: shop-config }
                        - secretRef: { name: payment }
                      lifecycle: # for smooth updates
                        preStop:
                          sleep:
                            seconds: 2
                      image: orrery/shop:1.1
                      env:
                        - name: GREETING
                          value: Welcome to the shop
                      readinessProbe:
                        httpGet:
                          path: /healthz
                          port: 8080
                        periodSeconds: 5
                      resources:
                        requests: { cpu: 200m, memory: 256Mi }
                      volumeMounts:
                        - { name: data, mountPath: /data }
                  volumes:
                    - name: data
                      persistentVolumeClaim: { claimName: orders }
      - kubectl apply -f shop.yaml -f service.yaml; kubectl rollout status deployment shop
      - wait: { pods: all, namespace: ingress-nginx, are: ready }
      - sleep 5
      - apply: |
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata:
            name: shop
          spec:
            ingressClassName: nginx
            rules:
              - host: shop.test
                http:
                  paths:
                    - path: /
                      pathType: Prefix
                      backend:
                        service: { name: shop, port: { number: 80 } }
          ---
          apiVersion: networking.k8s.io/v1
          kind: NetworkPolicy
          metadata: { name: protect-stock }
          spec:
            podSelector: { matchLabels: { app: stock } }
            ingress: [{ from: [{ podSelector: { matchLabels: { app: shop } } }] }]
          ---
          apiVersion: autoscaling/v2
          kind: HorizontalPodAutoscaler
          metadata: { name: shop }
          spec:
            scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: shop }
            minReplicas: 2
            maxReplicas: 6
      - printf "127.0.0.1 localhost\n%s shop.test www.shop.test\n" $(kubectl get node kind-worker -o jsonpath='{.status.addresses[0].address}') > /etc/hosts
      - sleep 60
      - users: { to: 'http://kind-worker/', host: shop.test, perSecond: 2 }
      - sleep 6
    prepareReason: Your shop now has its disk, its Ingress, its NetworkPolicy and its autoscaler back.
    assumes: { say: [shop] }
    intro: The cook sits on your doorstep with his pot. "I only wanted somebody to taste it," he says. You try a spoonful, and it is excellent.
    cook:
      taunt: You really like it? It is my grandmother's recipe.
    tasks:
      - text: Hire him. Put the news on your sign, in your own words.
        until:
          - { pods: app=shop, are: old, count: 0 }
          - { reaches: Service/default/shop }
          - { pods: app=shop, are: ready, where: { spec.containers.0.env.GREETING.value: { exists: true, not: Welcome to the shop } } }
          - { pods: app=shop, are: leaving, count: 0 }
        hints:
          - text: Change the value of `GREETING`, and apply the file.
        solution:
          - write:
              shop.yaml: |
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: shop
                spec:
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
                          envFrom:
                            - configMapRef: { name: shop-config }
                            - secretRef: { name: payment }
                          lifecycle: # for smooth updates
                            preStop:
                              sleep:
                                seconds: 2
                          image: orrery/shop:1.1
                          env:
                            - name: GREETING
                              value: Tea and soup for everybody
                          readinessProbe:
                            httpGet:
                              path: /healthz
                              port: 8080
                            periodSeconds: 5
                          resources:
                            requests: { cpu: 200m, memory: 256Mi }
                          volumeMounts:
                            - { name: data, mountPath: /data }
                      volumes:
                        - name: data
                          persistentVolumeClaim: { claimName: orders }
          - kubectl apply -f shop.yaml
    say: The queue goes round the block, and the cook has no time left for mischief. You came here knowing Docker, and now you can run and repair a shop on Kubernetes. The challenges under "Practise" have more clusters that need you.
