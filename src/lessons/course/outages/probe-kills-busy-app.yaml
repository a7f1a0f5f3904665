lesson: 2
revision: 3
title: A liveness probe kills a busy app
tagline: After Daniel Martins, 2017
description: A short rush makes the shop slow. Its liveness probe mistakes a slow pod for a dead one.
minutes: 4
parts: [kubelet]
cluster: { version: '1.36', workers: 3, knownImagesOnly: true }
files:
  setup.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata: { name: orrery-images }
    data:
      shop: '{ image: shop:1, ports: [8080], startMs: 12000, answerCpuMs: 80, concurrency: 1 }'
    ---
    apiVersion: v1
    kind: Service
    metadata: { name: shop }
    spec: { type: NodePort, selector: { app: shop }, ports: [{ port: 80, targetPort: 8080 }] }
  shop.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: shop }
    spec:
      replicas: 3
      selector: { matchLabels: { app: shop } }
      template:
        metadata: { labels: { app: shop } }
        spec:
          containers:
            - name: shop
              image: shop:1
              readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 2 }
              livenessProbe:
                httpGet: { path: /healthz, port: 8080 }
                initialDelaySeconds: 15
                periodSeconds: 2
                timeoutSeconds: 1
stops:
  - name: A liveness probe kills a busy app
    prepare:
      - apply: setup.yaml
      - apply: shop.yaml
      - wait: { endpoints: shop, count: 3 }
      - sleep 2
      - users: { to: Service/default/shop, perSecond: 15, patienceMs: 15000 }
      - wait: { requests: answered, count: 150.. }
    view: idea/load
    edit: shop.yaml
    intro: The shop's three pods can answer 37 requests a second, and get 15. The liveness probe waits one second, and three failures in a row mean a restart. Now a newsletter brings 35 more requests a second, for 15 seconds.
    button: Send the newsletter
    do:
      - users: { name: rush, to: Service/default/shop, perSecond: 35, times: 525, patienceMs: 15000 }
    speed: 2
    outage:
      source:
        title: Pain(less) NGINX Ingress
        by: Daniel Martins, 2017
        url: https://danielfm.me/posts/painless-nginx-ingress.html
      simplified: In the real outage a slow app filled the connection queue of the NGINX ingress controller, which then dropped its own probes and was restarted again and again. Here a rush fills the queue of a shop that answers one request at a time.
      seconds: 45
      chain:
        - text: More requests arrive than the pods can answer, so they queue up.
          when: { queued: app=shop, count: 20.. }
        - text: The probe waits in the same queue, and times out.
          when: { objects: Event, where: { reason: Unhealthy, message: { contains: Liveness probe failed } } }
        - text: The kubelet kills a pod that was only busy.
          when: { objects: Event, where: { reason: Killing, message: { contains: liveness } } }
        - text: The others are just as busy, and are killed too.
          when: { restarts: app=shop, count: 2.. }
        - text: Because of the restarts, at least 150 customers got no answer.
          when: { requests: unanswered, count: 150.. }
      also: { restarts: app=shop, count: 0 }
      unmet: The kubelet has still killed a pod that was only busy.
      fixes:
        - label: Give the probe two seconds instead of one
          do:
            - kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"shop","livenessProbe":{"timeoutSeconds":2}}]}}}}'
            - kubectl rollout status deployment shop
          works: false
          text: The queue keeps growing for as long as the rush lasts. The wait soon exceeds two seconds too, and the pods are killed all the same.
          shows: { restarts: app=shop }
        - label: Let the probe check only the port
          do:
            - kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"shop","livenessProbe":{"httpGet":null,"tcpSocket":{"port":8080}}}]}}}}'
            - kubectl rollout status deployment shop
          works: true
          text: The kernel accepts the connection however busy the app is. Customers wait for a few seconds, and no pod is killed.
        - label: Take slow pods out with a readiness probe
          do:
            - kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"shop","readinessProbe":{"tcpSocket":null,"httpGet":{"port":8080}}}]}}}}'
            - kubectl rollout status deployment shop
          works: false
          text: A pod that is not ready passes its load on to the others, until none is ready. The liveness probe is not affected by that.
        - label: Run six pods instead of three
          do: [kubectl scale deployment shop --replicas=6, kubectl rollout status deployment shop]
          works: true
          text: Six pods can take this rush without a long queue. A larger rush would still get them killed.
    say: A restart does not cure overload. A liveness probe should fail only when the process is stuck, and never because it is busy.
