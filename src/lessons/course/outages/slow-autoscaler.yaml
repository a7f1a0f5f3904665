lesson: 2
revision: 4
title: The autoscaler comes too late
tagline: After Slack, 2021
description: After quiet holidays everybody comes back at once, and capacity follows in slow steps.
minutes: 5
parts: [controller-manager, kubelet]
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
files:
  setup.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata: { name: orrery-images }
    data:
      shop: '{ image: shop:1, ports: [8080], startMs: 15000, answerCpuMs: 38, queueLimit: 12 }'
    ---
    apiVersion: v1
    kind: Service
    metadata: { name: shop }
    spec: { selector: { app: shop }, ports: [{ port: 80, targetPort: 8080 }] }
  shop.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: shop }
    spec:
      selector: { matchLabels: { app: shop } }
      template:
        metadata: { labels: { app: shop } }
        spec:
          containers:
            - name: shop
              image: shop:1
              resources: { requests: { cpu: 200m }, limits: { cpu: 200m } }
              readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 1 }
  autoscaler.yaml: |
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: { name: shop }
    spec:
      scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: shop }
      minReplicas: 1
      maxReplicas: 8
      metrics:
        - type: Resource
          resource:
            name: cpu
            target: { type: Utilization, averageUtilization: 50 }
stops:
  - name: The autoscaler comes too late
    prepare:
      - apply: metrics-server.yaml
      - apply: setup.yaml
      - apply: shop.yaml
      - wait: { endpoints: shop }
      - sleep 2
      - users: { to: Service/default/shop, from: '*', via: '*', perSecond: 2 }
      - sleep 60
      - apply: autoscaler.yaml
      - sleep 31
      - wait: { requests: answered }
    view: idea/autoscaling
    choices: { ratePerUser: '2' }
    edit: [autoscaler.yaml, shop.yaml]
    intro: Over the holidays the autoscaler has shrunk the shop to one pod. Today is the first working day of the year, and at nine everybody comes back. The autoscaler may run eight pods, which is plenty.
    button: Make it nine o'clock
    do:
      - users: { name: rush, to: Service/default/shop, from: '*', via: '*', perSecond: 14 }
    speed: 5
    outage:
      source:
        title: Slack's Outage on January 4th 2021
        by: Slack, 2021
        url: https://slack.engineering/slacks-outage-on-january-4th-2021/
      simplified: At Slack, what scaled too slowly after the holidays was a network gateway of AWS, not a set of pods. Here the same thing happens to a HorizontalPodAutoscaler, whose pods take 15 seconds to start.
      seconds: 110
      chain:
        - text: The load is three times what the pod can do, and requests fail.
          when: { load: failing, count: 30.. }
        - text: This pod's limit holds it at 100%, so the autoscaler can at most double the pods.
          when: { objects: HorizontalPodAutoscaler/shop, where: { status.desiredReplicas: { atLeast: 2, atMost: 3 } } }
        - text: A new pod needs 15 seconds before it can help.
          when: [{ containers: app=shop, are: unready }, { load: failing, count: 5.. }]
        - text: Before there are enough pods, 400 customers have been turned away.
          when: { requests: unanswered, count: 400.. }
      fixes:
        - label: Allow 20 pods
          do:
            - kubectl patch hpa shop -p '{"spec":{"maxReplicas":20}}'
          works: false
          text: The maximum was never in the way. The autoscaler takes the same small steps.
        - label: Let it add eight pods at a time
          do:
            - kubectl patch hpa shop -p '{"spec":{"behavior":{"scaleUp":{"policies":[{"type":"Pods","value":8,"periodSeconds":15}]}}}}'
          works: false
          text: A scaling policy only limits the size of a step. The autoscaler cannot see the requests that are turned away, so it never asks for a large one.
        - label: Raise the minimum before the rush
          do:
            - kubectl patch hpa shop -p '{"spec":{"minReplicas":6}}'
            - wait: { endpoints: shop, count: 6 }
          works: true
          text: The pods are there before the customers. If you know when a rush is coming, scale up beforehand.
          shows: { requests: unanswered, count: ..20 }
        - label: Remove the CPU limit
          do:
            - kubectl patch deployment shop --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/resources/limits"}]'
            - kubectl rollout status deployment shop
          works: true
          text: The pod borrows idle CPU from its node, and the autoscaler sees the real demand. This helps only while the node has CPU to spare.
          shows: [{ requests: unanswered, count: 0 }, { endpoints: shop, count: 5.. }]
    say: An autoscaler only reacts, and each step has to wait for metrics and for new pods to start. Something else has to carry the load until then.
