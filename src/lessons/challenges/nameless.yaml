lesson: 1
title: Nobody by that name
description: The pods, the Service and its endpoints are all as they should be.
stops:
  - name: Nobody by that name
    prepare:
      - kubectl create deployment shop --image=nginx:1.27 --port=80 --replicas=3
      - kubectl create service nodeport shop --tcp=80:80 --node-port=30080
      - kubectl run front --image=busybox:1.36 --labels=app=front -- sleep infinity
      - wait: [{ rules: shop, count: 3 }, { pods: front, are: ready }]
      - users: { from: Pod/default/front, to: 'http://shop', perSecond: 5 }
      - wait: { requests: answered, count: 50.. }
      - kubectl scale deployment coredns -n kube-system --replicas=0
      - wait: { requests: unanswered, count: 40.. }
    show: [kubectl, apiserver, workers, services, users]
    intro: Somebody saved money by removing “unused” pods. The shop looks perfect, but the pod front cannot call it.
    goal:
      text: All requests answered for 10 s
      seconds: 10
      hints:
        - text: Try `kubectl exec front -- nslookup shop`, then `kubectl get deployments -A`.
          mark: 'coredns'
        - text: Service names are resolved by CoreDNS, an ordinary Deployment in the namespace kube-system.
        - text: Bring the DNS server back.
      solution:
        - kubectl scale deployment coredns -n kube-system --replicas=2
    say: Without CoreDNS no name can be resolved. When your own namespace looks right, look at kube-system.
