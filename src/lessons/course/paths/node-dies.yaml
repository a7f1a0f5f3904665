lesson: 2
revision: 3
title: A node dies
description: A computer that fails cannot announce it. See how long the cluster takes to notice, what users lose meanwhile, and which pods come back.
minutes: 5
parts: [kubelet, apiserver, controller-manager, kube-proxy, scheduler]
learned:
  - Say how long requests fail after a node is lost, and when its pods are replaced.
  - Explain why the cluster waits before it gives up on a node.
cluster: { version: '1.36', knownImagesOnly: true }
stops:
  - name: Silence
    prepare:
      - apply: web.yaml
      - wait: { rules: web, count: 3 }
      - kubectl run lonely --image=nginx:1.27 --overrides='{"spec":{"nodeName":"kind-worker"}}'
      - users: { to: Service/default/web, perSecond: 5 }
      - wait: { requests: answered, count: 40.. }
    view: idea/cluster
    show: [controller-manager, scheduler, workers, kubelet, users]
    intro: kind-worker runs one of three replicas of a web app, and a pod that was made by hand. Cut its network cable.
    question:
      ask: A node drops off the network. For how long are users still sent to it?
      answers:
        - text: A second or two
          misconception: noticed-at-once
          reply: A lost node cannot say that it is lost. Its heartbeats have to be missed first.
          happens: { seconds: ..10 }
        - text: Nearly a minute
          right: true
          happens: { seconds: 35..65 }
        - text: About five minutes
          reply: That is how long it takes to replace the pods. Requests avoid them much sooner.
          happens: { seconds: 240.. }
      evidence:
        text: The outlined users lost requests until a controller noticed the silence.
        look: [users]
    button: Cut the cable
    buttonAt: node/kind-worker
    do:
      - break: { kind: partition, target: kind-worker }
    until: { rules: web, node: kind-worker2, count: 2 }
    say: After 50 seconds without a heartbeat the node was marked as not ready, and its pod left the endpoints. Until then a third of the requests were lost.

  - name: Dead, or only silent?
    prepare:
      - wait: { requests: answered, count: 60.. }
    intro: The cluster says NotReady. It has no news of the node’s two pods.
    question:
      ask: A node is cut off and counts as NotReady. What are its containers doing?
      answers:
        - text: They are still running
          right: true
          happens: { containers: all, node: kind-worker, count: 2 }
        - text: They stopped when the cable was cut
          misconception: unreachable-is-dead
          reply: The computer still has power. Only its messages are lost.
          happens: { containers: all, node: kind-worker, count: 0 }
        - text: Their kubelet has shut them down
          reply: A kubelet that hears nothing keeps doing what it was last told.
          happens: { containers: all, node: kind-worker, count: 0 }
      evidence:
        text: This is the inside of the node, which the API cannot see. The outlined container is running.
        view: pod/default/lonely
        look: [container/lonely]
    do:
      - kubectl get nodes
    until: { output: NotReady }
    say: They run, and nobody can tell them to stop. From outside, a pulled cable and a burnt-out computer look the same. So the cluster waits.

  - name: Five minutes later
    intro: The cluster waits for five minutes.
    question:
      ask: A lost node had a Deployment’s pod and a hand-made pod. Which are replaced?
      answers:
        - text: Both are replaced
          misconception: bare-pod-returns
          reply: No controller owns a hand-made pod, so nothing replaces it.
          happens: { pods: lonely }
        - text: Only the Deployment’s
          right: true
          happens: [{ pods: app=web, are: new, count: 1 }, { pods: lonely, count: 0 }]
        - text: 'Neither: they move as they are'
          misconception: pods-move
          reply: A pod stays on its node for life. It can only be replaced.
          happens: { pods: app=web, are: old, count: 3 }
      evidence:
        text: The web app has a new pod. The outlined hand-made pod has no successor.
        look: [Pod/default/lonely]
    until: { rules: web, node: kind-worker2, count: 3 }
    say: Both pods were marked for deletion. The ReplicaSet counted two and created a third. No controller replaces a pod that was made by hand.

  - name: The node returns
    intro: Plug the cable back in.
    question:
      ask: A node returns after its pods were evicted. What does it run a little later?
      answers:
        - text: Its share of the app again
          misconception: rebalances
          reply: The app has its three pods, so the scheduler has nothing to place.
          happens: { pods: app=web, node: kind-worker }
        - text: Its two old pods
          reply: They were marked for deletion while it was away.
          happens: { pods: lonely }
        - text: None of your pods any more
          right: true
          happens: { pods: all, node: kind-worker, count: 0 }
      evidence:
        text: The outlined node is ready again, and empty.
        look: [node/kind-worker]
    button: Plug the cable in
    buttonAt: node/kind-worker
    do:
      - heal: all
    until: [{ pods: all, are: leaving, count: 0 }, { objects: Node/kind-worker, where: { status.conditions.Ready.status: 'True' } }]
    say: Its kubelet learnt that the pods had been evicted, and stopped them. The node stays empty until new pods are created.
