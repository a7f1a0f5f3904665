lesson: 1
title: Something is missing
description: The image is there, but the containers are never created.
stops:
  - name: Something is missing
    prepare:
      - kubectl create deployment shop --image=nginx:1.27 --port=80 --replicas=3
      - kubectl create service nodeport shop --tcp=80:80 --node-port=30080
      - wait: { rules: shop, count: 3 }
      - users: { to: Service/default/shop, perSecond: 5 }
      - wait: { requests: answered, count: 50.. }
      - kubectl patch deployment shop -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
      - kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","env":[{"name":"CURRENCY","valueFrom":{"configMapKeyRef":{"name":"shop-settings","key":"currency"}}}]}]}}}}'
      - wait: { requests: unanswered, count: 40.. }
    show: [kubectl, apiserver, workers, services, users]
    intro: The new version worked in the test cluster. Here its containers do not even start.
    goal:
      text: All requests answered for 10 s
      seconds: 10
      hints:
        - text: Run `kubectl describe pods`, and read the events at the end.
          mark: 'not found'
        - text: A container cannot start until every ConfigMap and key that its environment names is there. The kubelet keeps trying.
        - text: Create what the pods wait for.
      solution:
        - kubectl create configmap shop-settings --from-literal=currency=EUR
    say: The pods needed a ConfigMap that only the test cluster had. Once it is there, the kubelet starts them by itself.
