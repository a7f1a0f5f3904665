lesson: 2
revision: 3
title: A storm of retries
tagline: After Spotify, 2013
description: A rush lasts two seconds. The clients' retries keep the shop down long after it is over.
minutes: 4
parts: [kube-proxy]
cluster: { version: '1.36', workers: 3, knownImagesOnly: true }
files:
  setup.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata: { name: orrery-images }
    data:
      shop: '{ image: shop:1, ports: [8080], answerCpuMs: 120, concurrency: 1 }'
      shedding: '{ image: shop:short-queue, ports: [8080], answerCpuMs: 120, concurrency: 1, queueLimit: 10 }'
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
stops:
  - name: A storm of retries
    prepare:
      - apply: setup.yaml
      - apply: shop.yaml
      - wait: { endpoints: shop, count: 3 }
      - sleep 2
      - users: { to: Service/default/shop, perSecond: 14, patienceMs: 2000, retries: 3 }
      - wait: { requests: answered, count: 140.. }
    view: idea/load
    edit: shop.yaml
    intro: The shop can answer 25 requests a second, and gets 14. Its phone app waits two seconds for an answer, and then tries again up to three times. Now a TV spot brings 200 visitors within two seconds.
    button: Air the TV spot
    do:
      - users: { name: rush, to: Service/default/shop, perSecond: 100, times: 200, patienceMs: 2000 }
    speed: 2
    outage:
      source:
        title: Incident Management at Spotify
        by: Spotify, 2013
        url: https://engineering.atspotify.com/2013/06/incident-management-at-spotify/
      simplified: At Spotify, which did not run on Kubernetes then, the desktop client retried every request to a small service that timed out, without any back-off. Here a shop stands in for that service, and a short rush for whatever first made it slow.
      seconds: 55
      chain:
        - text: The rush fills the queues, and answers take over two seconds.
          when: { queued: app=shop, count: 60.. }
        - text: The phones give up and ask again. The shop still works on their old requests.
          when: { load: sent, of: users, count: 25.. }
        - text: The rush is over, but the phones send twice what the shop can answer.
          when: { load: sent, of: users, count: 50.. }
        - text: The queues keep growing, and every answer comes too late.
          when: { requests: unanswered, count: 500.. }
      also: { load: failing, count: ..5 }
      unmet: The shop has not recovered from the rush.
      fixes:
        - label: Add a fourth pod
          do: [kubectl scale deployment shop --replicas=4, kubectl rollout status deployment shop]
          works: false
          text: Four pods can answer 33 requests a second. Once the timeouts begin, the phones send 56.
          shows: { load: sent, of: users, count: 50.. }
        - label: Wait before each retry, with jitter
          do:
            - users: { to: Service/default/shop, perSecond: 14, patienceMs: 2000, retries: 3, backoffMs: 1000, jitter: true }
          works: false
          text: A short back-off delays the retries, but there are just as many. New requests keep coming, so the load still ends up four times as high.
          shows: { load: sent, of: users, count: 50.. }
        - label: Reject requests when ten are waiting
          do: [kubectl set image deployment shop shop=shop:short-queue, kubectl rollout status deployment shop]
          works: true
          text: This build answers with status 503 at once when its queue is full, which costs it next to nothing. Whatever it accepts is answered in time, so no work is wasted.
        - label: Let the phones fail without retrying
          do:
            - users: { to: Service/default/shop, perSecond: 14, patienceMs: 2000 }
          works: true
          text: Some requests fail during the rush. The load stays at 14 a second, so the shop works off its queues and recovers by itself.
    say: Retries multiply the load just when there is too much of it. Limit them, and let servers immediately reject requests that they cannot answer in time.
