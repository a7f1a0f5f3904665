lesson: 2
revision: 5
title: Controller manager
tagline: Who keeps three replicas running?
description: A controller keeps comparing the desired state with the actual state, and closes the gap. Take pods away and watch it reconcile.
minutes: 6
parts: [controller-manager]
learned:
  - Explain how a controller compares what you want with what exists.
  - Change the desired state instead of fighting the controller.
commands:
  - { run: kubectl scale deployment shop --replicas=3, text: Change how many pods you want }
  - { run: kubectl get replicasets, text: Compare the desired and the actual number }
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
stops:
  - name: A pod on its own
    view: map
    choices: { layers: 'traffic,components' }
    show: [kubectl, controller-manager, workers, users]
    touch: ['Pod/*']
    prepare:
      - kubectl run shop --image=orrery/shop:1.1 --labels=app=shop
      - kubectl expose pod shop --port=80 --target-port=8080 --type=NodePort
      - wait: { rules: shop }
      - users: { to: Service/default/shop, via: '*', perSecond: 2 }
      - wait: { requests: answered, count: 6.. }
    assumes: { intro: [shop, requests] }
    intro: Kubernetes is famous for bringing things back. Your shop is one pod, made by hand.
    tasks:
      - text: Delete the pod in the picture, and watch the customers.
        told: all
        until: [{ objects: Pod/shop, count: 0 }, { requests: unanswered, count: 4.. }]
        solution: [kubectl delete pod shop]
    say: No object says that this pod should exist, so nothing replaces it. For that you need an object that outlives its pods.

  - name: Ask for a number
    choices: { layers: 'traffic,components' }
    assumes: { intro: [3], say: [shop, 3, requests] }
    intro: 'A Deployment is such an object: “keep three replicas of this running”. The controller manager reads it.'
    docker: Compose has `replicas` too, but counts only when you run `up`.
    typed: true
    do:
      - kubectl create deployment shop --image=orrery/shop:1.1 --replicas=3
    until: [{ pods: app=shop, are: ready, count: 3 }, { requests: answered, count: 24.. }]
    say: The shop is open again. One controller made a ReplicaSet, which holds the number. A second controller found no pods, and created three.
    notes: Point out that the controller only writes pod objects. It starts nothing.

  - name: Compare, and close the gap
    choices: { layers: 'traffic,components' }
    touch: [scale-up/Deployment/default/shop, scale-down/Deployment/default/shop]
    assumes: { intro: [5, 3] }
    intro: The Deployment has the number that you want, the desired state. The pods are what exists, the actual state.
    tasks:
      - text: A sale begins. Press + until you want five pods.
        told: [Deployment]
        until: { objects: Deployment/shop, where: { spec.replicas: 5, status.readyReplicas: 5 } }
        solution: [kubectl scale deployment shop --replicas=5]
      - text: The sale is over. Go back to three.
        afterPrevious: true
        told: all
        until: { pods: app=shop, are: ready, count: 3 }
        solution: [kubectl scale deployment shop --replicas=3]
    say: 'The controller counts, and adds or removes only the difference. Like a thermostat: you set the temperature, not how long to heat.'

  - name: Take one away
    choices: { layers: 'traffic,components' }
    touch: ['Pod/*']
    prepare:
      - kubectl scale deployment shop --replicas=3
      - sleep 10
    let:
      pod: { pods: app=shop, take: metadata.name }
    assumes: { intro: [3] }
    intro: The desired state says three. This time, change the actual state.
    question:
      ask: You delete one of a Deployment’s three pods. What happens?
      answers:
        - text: The same pod starts on another node
          misconception: pods-move
          reply: 'Compare the names: the deleted pod is gone for good.'
          happens: { pods: app=shop, are: old, count: 3 }
        - text: Two are left until you apply again
          reply: Your number is stored, and the controller never stops comparing.
          happens: { pods: app=shop, are: new, count: 0 }
        - text: A new pod with a new name appears
          right: true
          happens: { pods: app=shop, are: new }
      evidence: { text: 'The controller saw that a pod was missing, and created one.' }
    tasks:
      - text: Delete a pod in the picture.
        told: all
        until: [{ pods: app=shop, are: new }, { pods: app=shop, are: old, count: ..2 }]
        solution: [kubectl delete pod $pod]
    say: A pod is never moved or revived. It is replaced.

  - name: While the controller is down
    choices: { layers: 'traffic,components' }
    touch: [switch/controller-manager, 'Pod/*']
    speed: 2
    prepare:
      - kubectl scale deployment shop --replicas=3
      - wait: { rules: shop, count: 3 }
    let:
      hash: { pods: app=shop, take: metadata.labels.pod-template-hash }
      pod: { pods: app=shop, take: metadata.name }
    assumes: { intro: [requests] }
    intro: Now do the controller’s job yourself. It recognizes its pods by their labels.
    question:
      ask: While the controller manager is down, you replace a lost pod by hand, with the same labels. What does it do when it is back?
      answers:
        - text: It counts your pod as its own
          right: true
          happens: { objects: Pod/mine, where: { metadata.ownerReferences.0.kind: ReplicaSet } }
        - text: It hears of the loss, and adds a fourth
          misconception: controllers-call
          reply: It needs no message. It counts what is there now.
          happens: { pods: app=shop, count: 4.. }
        - text: It deletes your pod, and makes its own
          reply: It adopts any pod that has its labels and no other controller.
          happens: { objects: Pod/mine, count: 0 }
      evidence:
        text: Your pod has joined the Deployment’s row.
        look: [Pod/default/mine]
    tasks:
      - text: Press the switch on the controller manager.
        told: all
        until: { running: controller-manager, count: 0 }
        solution:
          - break: { kind: component-crash, target: controller-manager, stay: true }
      - text: Delete a pod in the picture.
        afterPrevious: true
        until: [{ running: controller-manager, count: 0 }, { pods: app=shop, count: ..2 }]
        hints:
          - when: { running: controller-manager }
            text: It is running again. Switch it off for this task.
        solution:
          - kubectl delete pod $pod
      - text: Nobody replaces it. Create the missing pod.
        example: kubectl run mine --image=orrery/shop:1.1 -l app=shop,pod-template-hash=$hash
        afterPrevious: true
        until: { pods: mine, are: ready, where: { metadata.labels.app: shop, metadata.labels.pod-template-hash: $hash } }
        hints:
          - when: { running: controller-manager }
            text: It is running again. Switch it off for this task.
        solution:
          - kubectl run mine --image=orrery/shop:1.1 -l app=shop,pod-template-hash=$hash
      - text: Requests still go to the lost pod, because a controller also keeps the Service’s list of pods. Switch the controller manager on.
        afterPrevious: true
        told: [Pod]
        until: [{ objects: Pod/mine, where: { metadata.ownerReferences.0.kind: ReplicaSet } }, { reaches: Service/default/shop, from: kind-worker }]
        solution:
          - heal: all
    say: A controller does not need to know what happened. It compares the actual state with the desired state. Most of Kubernetes is dozens of such loops.
    notes: This is called level-triggered, as opposed to edge-triggered.

  - name: A quiet night
    choices: { layers: 'traffic,components' }
    touch: ['Pod/*', scale-up/Deployment/default/shop, scale-down/Deployment/default/shop]
    intro: At night one pod is enough, and the other two cost money.
    tasks:
      - text: Get down to one pod, and make it stay that way.
        until: [{ objects: Deployment/shop, where: { spec.replicas: 1 } }, { pods: app=shop, are: ready, count: 1 }]
        hints:
          - when: [{ pods: app=shop, are: new }, { objects: Deployment/shop, where: { spec.replicas: 3 } }]
            text: The controller has replaced it, because you still want three.
          - text: Change the number that you want.
        solution: [kubectl scale deployment shop --replicas=1]
    say: You cannot win against a controller. Change what you want, and it does the work.
