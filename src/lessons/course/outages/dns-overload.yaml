lesson: 2
revision: 4
title: A rush takes down DNS
tagline: After Zalando, 2019
description: Every call of the shop looks up a name, and every look-up is eight queries. CoreDNS runs out of memory, again and again.
minutes: 4
parts: [dns]
# The shop's page /stock makes the call itself, and an assumed call beside it would double the queries.
cluster: { version: '1.36', workers: 2, knownImagesOnly: true, followsCalls: false }
files:
  setup.yaml: |
    apiVersion: v1
    kind: Service
    metadata: { name: shop }
    spec: { type: NodePort, selector: { app: shop }, ports: [{ port: 80, targetPort: 8080 }] }
    ---
    apiVersion: v1
    kind: Pod
    metadata: { name: stock, labels: { app: stock } }
    spec: { containers: [{ name: stock, image: 'orrery/stock:1.0' }] }
    ---
    apiVersion: v1
    kind: Service
    metadata: { name: stock }
    spec: { selector: { app: stock }, ports: [{ port: 80, targetPort: 8080 }] }
  shop.yaml: |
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
              image: orrery/shop:1.0
              env: [{ name: STOCK_HOST, value: stock.default.svc.cluster.local }]
stops:
  - name: A rush takes down DNS
    prepare:
      - kubectl -n kube-system set resources deployment coredns --requests=cpu=15m,memory=16Mi --limits=cpu=15m,memory=16Mi
      - kubectl -n kube-system rollout status deployment coredns
      - apply: setup.yaml
      - apply: shop.yaml
      - wait: [{ endpoints: shop, count: 2 }, { endpoints: stock, count: 1 }]
      - sleep 10
      - users: { to: Service/default/shop/stock, perSecond: 10 }
      - wait: { requests: answered, count: 100.. }
    view: idea/load/Deployment/kube-system/coredns
    edit: shop.yaml
    intro: For every customer, the shop calls `stock.default.svc.cluster.local`, and it caches no DNS answers. That name has fewer than five dots, so the resolver tries three search domains first. The limits of CoreDNS fit what it has used so far.
    button: Start the rush
    do:
      - users: { name: rush, to: Service/default/shop/stock, perSecond: 60, times: 2400 }
    speed: 2
    outage:
      source:
        title: Total DNS outage in Kubernetes cluster
        by: Zalando, 2019
        url: https://github.com/zalando-incubator/kubernetes-on-aws/blob/dev/docs/postmortems/jan-2019-dns-outage.md
      simplified: At Zalando, retries caused the rush, the names were outside the cluster, and more memory for CoreDNS ended the outage. Here CoreDNS has tiny limits for both CPU and memory, so that 70 requests a second are enough.
      seconds: 40
      chain:
        - text: Each request needs eight queries, and they pile up in CoreDNS.
          when: { queued: k8s-app=kube-dns, namespace: kube-system, count: 20.. }
        - text: The waiting queries fill its memory, and the kernel kills it.
          when: { restarts: k8s-app=kube-dns, namespace: kube-system }
        - text: The shop cannot find a service that is perfectly healthy.
          when: { requests: unanswered, count: 700.. }
      also:
        - { requests: unanswered, count: 0..50 }
      unmet: Fewer requests fail, but some customers still get no answer.
      fixes:
        - label: Run six replicas of the shop
          do: [kubectl scale deployment shop --replicas=6, kubectl rollout status deployment shop]
          works: false
          text: The shop was never short of anything. Six pods send the same queries to the same CoreDNS.
          shows: { restarts: k8s-app=kube-dns, namespace: kube-system }
        - label: "Set `ndots: 2` for the shop"
          do:
            - kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"dnsConfig":{"options":[{"name":"ndots","value":"2"}]}}}}}'
            - kubectl rollout status deployment shop
          works: true
          text: A name with two dots or more is now tried as it is, which takes two queries instead of eight. A dot at the end of the name does the same.
        - label: Give CoreDNS room for a peak
          do:
            - kubectl -n kube-system set resources deployment coredns --limits=cpu=1,memory=170Mi
            - kubectl -n kube-system rollout status deployment coredns
          works: true
          text: CoreDNS now answers the queries as fast as they come, so none pile up. The whole cluster depends on it, which makes it a poor place to cut costs.
    say: One app's look-ups can take DNS away from the whole cluster. Send fewer queries, and size CoreDNS for the peak, not for the average.
