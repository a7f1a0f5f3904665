lesson: 1
title: Where are the pods?
description: The Deployment wants three, and there is not even a pending one.
stops:
  - name: Where are the pods?
    prepare:
      - kubectl create deployment shop --image=nginx:1.27 --port=80 --replicas=3
      - kubectl create service nodeport shop --tcp=80:80 --node-port=30080
      - wait: { rules: shop, count: 3 }
      - users: { to: Service/default/shop, perSecond: 5 }
      - wait: { requests: answered, count: 50.. }
      - kubectl create quota budget --hard=requests.cpu=2
      - wait: { objects: ResourceQuota/budget, where: { status.hard: '*' } }
      - kubectl delete pods -l app=shop
      - wait: { requests: unanswered, count: 40.. }
    show: [kubectl, apiserver, workers, services, users]
    intro: The Deployment wants three pods, and there are none to look at. The new budget of this namespace has to stay.
    goal:
      text: All answered for 10 s, within the quota
      seconds: 10
      also: { objects: ResourceQuota/budget }
      unmet: Requests are answered, but the quota named budget is gone. Bring it back, or start again.
      hints:
        - text: Pods are made by a ReplicaSet. Run `kubectl describe replicasets`.
          mark: 'failed quota'
        - text: When a quota limits CPU requests, the API server rejects every pod that does not specify one.
        - text: Give the pods a CPU request.
      solution:
        - kubectl set resources deployment shop --requests=cpu=100m
    say: The API server rejected the pods, so there was no pod to describe. When something is missing, describe its owner.
