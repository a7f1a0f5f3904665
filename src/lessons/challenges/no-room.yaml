lesson: 1
title: No room anywhere
description: Three empty nodes, and no pod fits.
stops:
  - name: No room anywhere
    prepare:
      - kubectl create deployment shop --image=nginx:1.27 --port=80 --replicas=3
      - kubectl create service nodeport shop --tcp=80:80 --node-port=30080
      - wait: { rules: shop, count: 3 }
      - users: { to: Service/default/shop, perSecond: 5 }
      - wait: { requests: answered, count: 50.. }
      - kubectl patch deployment shop -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
      - kubectl set resources deployment shop --requests=cpu=100
      - wait: { requests: unanswered, count: 40.. }
    show: [kubectl, apiserver, workers, services, users]
    intro: Somebody gave the shop “a little CPU”. Now none of its pods is running.
    goal:
      text: All requests answered for 10 s
      seconds: 10
      hints:
        - text: Run `kubectl describe pods`. What does the scheduler say?
          mark: 'Insufficient'
        - text: A pod has to fit on one node with all that it requests. `100m` is a tenth of a CPU; `100` is a hundred of them.
        - text: Request the amount that was intended.
      solution:
        - kubectl set resources deployment shop --requests=cpu=100m
    say: One missing letter asked for a hundred CPUs. The events of a Pending pod say why no node fits.
