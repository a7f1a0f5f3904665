lesson: 1
title: The morning after maintenance
description: The nodes are healthy, and the pods wait.
stops:
  - name: The morning after maintenance
    prepare:
      - kubectl create deployment shop --image=nginx:1.27 --port=80 --replicas=3
      - kubectl create service nodeport shop --tcp=80:80 --node-port=30080
      - wait: { rules: shop, count: 3 }
      - users: { to: Service/default/shop, perSecond: 5 }
      - wait: { requests: answered, count: 50.. }
      - kubectl cordon kind-worker kind-worker2 kind-worker3
      - kubectl delete pods -l app=shop
      - wait: { requests: unanswered, count: 40.. }
    show: [kubectl, apiserver, workers, services, users]
    intro: The workers were serviced last night. They are all up again, but the shop is still down.
    goal:
      text: All requests answered for 10 s
      seconds: 10
      hints:
        - text: Run `kubectl get nodes`.
          mark: 'SchedulingDisabled'
        - text: A node that was drained or cordoned takes no new pods until it is uncordoned.
        - text: Uncordon the workers.
      solution:
        - kubectl uncordon kind-worker kind-worker2 kind-worker3
    say: The nodes were still cordoned. As soon as one was uncordoned, the scheduler tried the pending pods again.
