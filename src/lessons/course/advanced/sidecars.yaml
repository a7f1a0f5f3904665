lesson: 2
revision: 3
title: Init containers and sidecars
tagline: How do I give my app a helper?
description: One helper fills the shop's page before it opens, and then keeps it up to date.
minutes: 8
parts: [kubelet, containerd]
explainedIn: [kubelet, containerd]
learned:
  - Prepare a pod with an init container.
  - Keep a sidecar running beside the app.
  - Share files between containers through a volume.
commands:
  - run: kubectl logs deploy/shop -c prices
    text: Read the log of one container in a pod
  - run: kubectl exec deploy/shop -c prices -- ls /page
    text: Run a command in one container of a pod
cluster: { version: '1.36', workers: 1, knownImagesOnly: true }
files:
  shop.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: shop }
    spec:
      strategy: { type: Recreate }
      selector: { matchLabels: { app: shop } }
      template:
        metadata: { labels: { app: shop } }
        spec:
          terminationGracePeriodSeconds: 1
          volumes: [{ name: page, emptyDir: {} }]
          containers:
            - name: shop
              image: nginx:1.27
              envFrom:
                - configMapRef: { name: shop-config }
                - secretRef: { name: payment }
              volumeMounts:
                - name: page
                  mountPath: /usr/share/nginx/html
              readinessProbe:
                httpGet: { path: /, port: 80 }
                periodSeconds: 1
stops:
  - name: An empty shop window
    view: idea/pod/Deployment/default/shop
    shop: true
    show: [workers, users, objects]
    objects: [used]
    edit: shop.yaml
    mark: initContainers
    speed: 2
    prepare:
      - kubectl create configmap shop-config --from-literal='GREETING=Welcome to the shop'
      - kubectl create secret generic payment --from-literal=key=teapot123
      - kubectl apply -f shop.yaml
      - kubectl create service nodeport shop --tcp=80:80
      - write:
          shop.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: shop }
            spec:
              strategy: { type: Recreate }
              selector: { matchLabels: { app: shop } }
              template:
                metadata: { labels: { app: shop } }
                spec:
                  terminationGracePeriodSeconds: 1
                  volumes: [{ name: page, emptyDir: {} }]
                  containers:
                    - name: shop
                      image: nginx:1.27
                      envFrom:
                        - configMapRef: { name: shop-config }
                        - secretRef: { name: payment }
                      volumeMounts:
                        - name: page
                          mountPath: /usr/share/nginx/html
                      readinessProbe:
                        httpGet: { path: /, port: 80 }
                        periodSeconds: 1
                  initContainers:
                    - name: prices
                      image: busybox:1.37
                      volumeMounts:
                        - name: page
                          mountPath: /page
                      command: [sh, -c]
                      args:
                        - sleep 4;
                          echo Teapots for 20 > /page/index.html
      - sleep 20
      - users: { to: Service/default/shop, perSecond: 2 }
      - wait: { requests: ended, count: 6.. }
    assumes: { intro: [shop, requests] }
    intro: 'This shop serves its page from a folder, and the folder is empty. The file adds an init container: a helper that runs to completion before the app starts.'
    docker: Like `depends_on` with `service_completed_successfully`.
    tasks:
      - text: Apply the file, and watch the pod's status until the shop opens.
        told: [shop, page]
        until:
          - { reaches: Service/default/shop, contains: Teapots }
          - { pods: app=shop, are: ready, where: { spec.initContainers: { exists: true } } }
        solution: [kubectl apply -f shop.yaml]
    say: The helper has finished, and its file stays. Both containers mount the same volume, each at its own path.

  - name: The helper fails
    edit: shop.yaml
    mark: 'cat /supplier'
    speed: 2
    prepare:
      - write:
          shop.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: shop }
            spec:
              strategy: { type: Recreate }
              selector: { matchLabels: { app: shop } }
              template:
                metadata: { labels: { app: shop } }
                spec:
                  terminationGracePeriodSeconds: 1
                  volumes: [{ name: page, emptyDir: {} }]
                  containers:
                    - name: shop
                      image: nginx:1.27
                      envFrom:
                        - configMapRef: { name: shop-config }
                        - secretRef: { name: payment }
                      volumeMounts:
                        - name: page
                          mountPath: /usr/share/nginx/html
                      readinessProbe:
                        httpGet: { path: /, port: 80 }
                        periodSeconds: 1
                  initContainers:
                    - name: prices
                      image: busybox:1.37
                      volumeMounts:
                        - name: page
                          mountPath: /page
                      command: [sh, -c]
                      args:
                        - cat /supplier/prices.txt > /page/index.html
    prepareReason: A colleague works on the same file.
    assumes: { intro: [shop], say: [shop] }
    intro: A colleague has changed the helper to copy the supplier's price list. That file does not exist.
    question:
      ask: An init container exits with an error. What happens to the app in that pod?
      answers:
        - text: It waits, and the helper is tried again
          right: true
          happens: { pods: app=shop, are: new, where: { status.phase: Pending } }
        - text: It starts without the file
          reply: Exiting is not enough. Every init container has to succeed first.
          happens: { pods: app=shop, are: new, where: { status.phase: Running } }
        - text: The pod fails, and a new pod replaces it
          reply: The pod stays. Only the failed container is started again.
          happens: { pods: app=shop, are: new, count: 2.. }
      evidence:
        text: The shop is still waiting for its turn.
    tasks:
      - text: Apply the file.
        told: [shop]
        until: { pods: app=shop, are: new, where: { status.initContainerStatuses.0.restartCount: { atLeast: 1 } } }
        solution: [kubectl apply -f shop.yaml]
      - text: 'Ask the helper what went wrong: `kubectl logs deploy/shop -c prices`.'
        mark: No such file
        told: [kubectl logs]
        until: { ran: kubectl logs, strict: true, contains: No such file }
        hints:
          - when: { output: waiting to start, latest: true }
            text: You asked the shop, which has not started. Choose the helper with `-c prices`.
        solution: [kubectl logs deploy/shop -c prices]
    say: A status that begins with `Init:` means that you should look at the init container, not at the app.

  - name: A helper that never ends
    edit: shop.yaml
    mark: 'busybox'
    speed: 2
    prepare:
      - write:
          shop.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: shop }
            spec:
              strategy: { type: Recreate }
              selector: { matchLabels: { app: shop } }
              template:
                metadata: { labels: { app: shop } }
                spec:
                  terminationGracePeriodSeconds: 1
                  volumes: [{ name: page, emptyDir: {} }]
                  containers:
                    - name: shop
                      image: nginx:1.27
                      envFrom:
                        - configMapRef: { name: shop-config }
                        - secretRef: { name: payment }
                      volumeMounts:
                        - name: page
                          mountPath: /usr/share/nginx/html
                      readinessProbe:
                        httpGet: { path: /, port: 80 }
                        periodSeconds: 1
                  initContainers:
                    - name: prices
                      image: busybox:1.37
                      volumeMounts:
                        - name: page
                          mountPath: /page
                      command: [sh, -c]
                      args:
                        - while true; do
                            echo Prices of $(date +%T) > /page/index.html;
                            sleep 2;
                          done
      - kubectl apply -f shop.yaml
      - wait: { pods: app=shop, are: new, where: { status.initContainerStatuses.0.state.running: { exists: true } } }
    prepareReason: A colleague works on the same file.
    assumes: { intro: [shop] }
    intro: Now the helper writes fresh prices every two seconds, so the shop waits for ever. One line turns it into a sidecar, which runs beside the app.
    example: |
      - name: prices
        image: busybox:1.37
        restartPolicy: Always
    tasks:
      - text: Add the line to the helper, and apply the file.
        told: [shop, prices]
        until: [{ pods: app=shop, are: ready, where: { spec.initContainers.0.restartPolicy: Always } }, { reaches: Service/default/shop, contains: Prices }]
        hints:
          - when: [{ ran: kubectl apply, strict: true }, { objects: Deployment/shop, where: { spec.template.spec.initContainers.0.restartPolicy: { exists: false } } }]
            text: The line belongs to the container `prices`. Align it with its `image`.
        solution:
          - write:
              shop.yaml: |
                apiVersion: apps/v1
                kind: Deployment
                metadata: { name: shop }
                spec:
                  strategy: { type: Recreate }
                  selector: { matchLabels: { app: shop } }
                  template:
                    metadata: { labels: { app: shop } }
                    spec:
                      terminationGracePeriodSeconds: 1
                      volumes: [{ name: page, emptyDir: {} }]
                      containers:
                        - name: shop
                          image: nginx:1.27
                          envFrom:
                            - configMapRef: { name: shop-config }
                            - secretRef: { name: payment }
                          volumeMounts:
                            - name: page
                              mountPath: /usr/share/nginx/html
                          readinessProbe:
                            httpGet: { path: /, port: 80 }
                            periodSeconds: 1
                      initContainers:
                        - name: prices
                          image: busybox:1.37
                          restartPolicy: Always
                          volumeMounts:
                            - name: page
                              mountPath: /page
                          command: [sh, -c]
                          args:
                            - while true; do
                                echo Prices of $(date +%T) > /page/index.html;
                                sleep 2;
                              done
          - kubectl apply -f shop.yaml
    say: Watch the time on the page. A sidecar starts before the app, runs beside it, and is stopped after it.

  - name: The sidecar crashes
    touch: [crash/prices]
    speed: 2
    let:
      pod: { pods: app=shop, are: ready, take: metadata.name }
    assumes: { say: [shop] }
    intro: The two containers share one address and one folder. Do they also share their fate?
    question:
      ask: A sidecar crashes. What is restarted?
      answers:
        - text: Both containers, in order
          reply: The order matters only when the pod starts and stops. In between, each container restarts alone.
          happens: { pods: $pod, where: { status.containerStatuses.0.restartCount: { atLeast: 1 } } }
        - text: Only the sidecar
          right: true
          happens: { pods: $pod, where: { status.containerStatuses.0.restartCount: 0 } }
        - text: The whole pod is replaced
          reply: A crash never replaces a Deployment's pod. Its address and its folder stay.
          happens: { pods: app=shop, are: new }
      evidence:
        text: The sidecar has restarted, and the shop has not.
    tasks:
      - text: Press "Crash" on the container `prices`.
        until: { pods: $pod, where: { status.initContainerStatuses.0.restartCount: { atLeast: 1 } } }
        solution:
          - break: { kind: container-crash, target: default/$pod/prices }
    say: The shop kept running. Still, the pod is not ready while its sidecar is down.
    sayIf: { pods: $pod, where: { status.containerStatuses.0.restartCount: 0 } }

  - name: Both run, and nothing arrives
    view: idea/cluster
    edit: shop.yaml
    speed: 2
    prepare:
      - write:
          shop.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: shop }
            spec:
              strategy: { type: Recreate }
              selector: { matchLabels: { app: shop } }
              template:
                metadata: { labels: { app: shop } }
                spec:
                  terminationGracePeriodSeconds: 1
                  volumes: [{ name: page, emptyDir: {} }]
                  containers:
                    - name: shop
                      image: nginx:1.27
                      envFrom:
                        - configMapRef: { name: shop-config }
                        - secretRef: { name: payment }
                      volumeMounts:
                        - name: page
                          mountPath: /usr/share/nginx/html
                      readinessProbe:
                        httpGet: { path: /, port: 80 }
                        periodSeconds: 1
                  initContainers:
                    - name: prices
                      image: busybox:1.37
                      restartPolicy: Always
                      workingDir: /page
                      command: [sh, -c]
                      args:
                        - while true; do
                            echo Prices of $(date +%T) > /page/index.html;
                            sleep 2;
                          done
      - kubectl apply -f shop.yaml
      - sleep 20
    prepareReason: A colleague works on the same file.
    assumes: { intro: [shop] }
    intro: Somebody has tidied up the file. The sidecar still writes its page, but the shop window is empty again.
    tasks:
      - text: Bring the prices back. The helper has to keep them up to date.
        told: [shop, page, prices]
        until:
          - { reaches: Service/default/shop, contains: Prices }
          - any:
              - { objects: Deployment/shop, where: { spec.template.spec.initContainers: { has: { restartPolicy: Always, volumeMounts: { exists: true } } } } }
              - { objects: Deployment/shop, where: { spec.template.spec.containers.1.volumeMounts: { exists: true } } }
        hints:
          - when: { objects: Deployment/shop, where: { spec.template.spec.initContainers.0.volumeMounts.0.mountPath: { contains: nginx }, spec.template.spec.initContainers.0.args.0: { contains: /page/ } } }
            text: Both have the folder now, but it stays empty. At which path does the sidecar write?
          - text: Compare the two containers in the file. Which of them mounts the volume `page`?
          - text: "Give `prices` its own `volumeMounts`, like the shop's, with `mountPath: /page`."
        solution:
          - write:
              shop.yaml: |
                apiVersion: apps/v1
                kind: Deployment
                metadata: { name: shop }
                spec:
                  strategy: { type: Recreate }
                  selector: { matchLabels: { app: shop } }
                  template:
                    metadata: { labels: { app: shop } }
                    spec:
                      terminationGracePeriodSeconds: 1
                      volumes: [{ name: page, emptyDir: {} }]
                      containers:
                        - name: shop
                          image: nginx:1.27
                          envFrom:
                            - configMapRef: { name: shop-config }
                            - secretRef: { name: payment }
                          volumeMounts:
                            - name: page
                              mountPath: /usr/share/nginx/html
                          readinessProbe:
                            httpGet: { path: /, port: 80 }
                            periodSeconds: 1
                      initContainers:
                        - name: prices
                          image: busybox:1.37
                          restartPolicy: Always
                          volumeMounts:
                            - name: page
                              mountPath: /page
                          command: [sh, -c]
                          args:
                            - while true; do
                                echo Prices of $(date +%T) > /page/index.html;
                                sleep 2;
                              done
          - kubectl apply -f shop.yaml
    say: Containers in a pod always share the network, but they share files only in a volume that both mount.
