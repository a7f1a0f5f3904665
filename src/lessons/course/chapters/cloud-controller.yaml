lesson: 2
revision: 4
title: Cloud controller
tagline: Who orders a load balancer?
description: Kubernetes has no load balancers or machines of its own. The cloud controller manager orders load balancers from the cloud, and checks which machines still exist.
minutes: 5
parts: [cloud]
learned:
  - Get a public address for an app, and explain why it is pending at first.
  - Say what the cloud controller manager does about a lost machine.
commands:
  - { run: kubectl get service shop, text: See whether a Service has its public address }
cluster: { version: '1.36', profile: cloud, knownImagesOnly: true }
stops:
  - name: A public address, please
    view: map
    choices: { layers: 'traffic,components' }
    show: [cloud, workers, users]
    touch: [switch/cloud-controller-manager]
    prepare:
      - kubectl create deployment shop --image=orrery/shop:1.1 --replicas=3
      - kubectl expose deployment shop --port=80 --target-port=8080
      - wait: { rules: shop, count: 3 }
      - users: { name: internet, to: Service/default/shop, via: cloud, perSecond: 1 }
      - wait: { requests: unanswered, count: 2.. }
    assumes: { intro: [shop, nodes] }
    intro: Your shop runs on rented machines, but nobody on the internet can get in. The type of its Service decides who can.
    docker: This is the cloud’s version of publishing a port with `-p`.
    tasks:
      - text: First see what Kubernetes can do alone. Press the switch on the cloud controller.
        until: { running: cloud-controller-manager, count: 0 }
        solution:
          - break: { kind: component-crash, target: cloud-controller-manager, stay: true }
      - text: Switch the type to LoadBalancer.
        example: kubectl patch service shop -p '{"spec":{"type":"LoadBalancer"}}'
        afterPrevious: true
        told: all
        until: { objects: Service/shop, where: { spec.type: LoadBalancer } }
        solution:
          - kubectl patch service shop -p '{"spec":{"type":"LoadBalancer"}}'
      - text: Look for its public address.
        example: kubectl get service shop
        afterPrevious: true
        told: [kubectl get]
        until: [{ running: cloud-controller-manager, count: 0 }, { ran: kubectl get, contains: LoadBalancer }]
        mark: pending
        hints:
          - when: { running: cloud-controller-manager }
            text: It is running again. Switch it off for this task.
        solution:
          - kubectl get service shop
    say: Kubernetes has no public addresses to give out. The address stays pending until somebody orders one from the cloud.

  - name: Between cluster and cloud
    choices: { layers: 'traffic,components' }
    assumes: { say: [nodes, placement] }
    intro: The cloud controller manager watches for such Services. It speaks to the API server on one side, and to the cloud on the other.
    button: Start it again
    buttonAt: cloud-controller-manager
    do:
      - heal: all
    until: [{ objects: Service/shop, where: { status.loadBalancer.ingress: '*' } }, { requests: answered, count: 3.. }]
    say: The cloud built a load balancer in front of the nodes. The controller wrote its address into the Service.

  - name: When the order goes wrong
    choices: { layers: 'traffic,components' }
    prepare:
      - break: { kind: cloud-api-error }
      - kubectl expose deployment shop --name=outlet --port=80 --target-port=8080 --type=LoadBalancer
      - sleep 20
      - wait: { objects: Service/outlet }
    assumes: { intro: [outlet], say: [outlet] }
    intro: You have ordered a second address, for an outlet store. But the cloud’s API is down, and the order has failed.
    question:
      ask: The cloud’s API was down when you asked for a load balancer. What do you have to do once it is back?
      answers:
        - text: Delete the Service, and create it again
          reply: The Service is not a one-time order. It keeps saying what you want.
          happens: { objects: Service/outlet, where: { status.loadBalancer.ingress: '*' }, count: 0 }
        - text: Restart the cloud controller manager
          reply: It has not given up. It only waits a little longer after each failure.
          happens: { objects: Service/outlet, where: { status.loadBalancer.ingress: '*' }, count: 0 }
        - text: Nothing but wait
          right: true
          happens: { objects: Service/outlet, where: { status.loadBalancer.ingress: '*' } }
      evidence: { text: 'The outlet has its public address, and you did not ask again.' }
    do:
      - heal: all
    until: { objects: Service/outlet, where: { status.loadBalancer.ingress: '*' } }
    say: The controller tries again until it works. Without such a controller, as in a cluster on a laptop, the address stays pending for ever.

  - name: A machine vanishes
    choices: { layers: 'traffic,components' }
    assumes: { intro: [nodes], say: [shop, 3, nodes, placement] }
    intro: The cluster gives an unreachable node almost six minutes, because it might come back. Now delete a worker’s machine in the cloud.
    question:
      ask: The cloud deletes a node’s machine. When is its pod replaced?
      answers:
        - text: Within seconds
          misconception: noticed-at-once
          reply: The cloud does not report it. The node’s heartbeats have to be missed first.
          happens: { seconds: ..20 }
        - text: After about two minutes
          right: true
          happens: { seconds: 60..170 }
        - text: After six minutes, as always
          reply: Here the cluster can ask whether the machine still exists, so it need not wait.
          happens: { seconds: 300.. }
      evidence: { text: 'The shop has its three pods again, on the other two nodes.' }
    button: Delete the machine
    buttonAt: node/kind-worker
    do:
      - break: { kind: cloud-vm-gone, target: kind-worker }
    until: [{ pods: app=shop, are: new }, { pods: app=shop, are: ready, count: 3 }]
    say: When the heartbeats stopped, the controller asked the cloud. The machine was gone for good, so it deleted the Node without waiting.

  - name: Deleting the Service
    choices: { layers: 'traffic,components' }
    assumes: { intro: [outlet] }
    intro: The outlet is closing, and its load balancer costs money for as long as it exists.
    question:
      ask: You delete a Service that has a load balancer, and list it right afterwards. What do you find?
      answers:
        - text: It is still listed for a while
          right: true
          happens: { output: LoadBalancer }
        - text: It is gone at once
          misconception: delete-immediate
          reply: Then its load balancer could be forgotten, and you would go on paying.
          happens: { output: NotFound }
        - text: The deletion is refused
          reply: It is accepted. The controller removes the load balancer for you.
          happens: { output: deleted, count: 0 }
      evidence:
        text: The marked line was printed after the deletion. The outlined controller still had a load balancer to remove.
        look: [cloud-controller-manager]
        mark: LoadBalancer
    typed: true
    do:
      - kubectl delete service outlet --wait=false
      - kubectl get service outlet
    until: { objects: Service/outlet, count: 0 }
    say: 'kubectl still listed it, because a finalizer delays the deletion until the controller has cleaned up. It disappeared seconds later, once its load balancer was deleted.'
