lesson: 2
revision: 3
title: Running, but NotReady
description: A kubelet runs, and its node is NotReady all the same.
topic: cluster
difficulty: medium
domains: [cka/troubleshooting]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  node: [kind-worker, kind-worker2, kind-worker3]
stops:
  - name: Running, but NotReady
    prepare:
      - "ssh $node 'sed -i s/:6443/:6553/ /etc/kubernetes/kubelet.conf; systemctl restart kubelet'"
      - "sleep 60"
    view: idea/cluster
    show: [kubectl, apiserver, workers]
    intro: "`$node` is NotReady, although systemd says that its kubelet is running."
    goal:
      text: $node is Ready
      until: { objects: Node/$node, where: { status.conditions.Ready.status: 'True' } }
      seconds: 1
      also:
        - { file: /etc/kubernetes/kubelet.conf, node: $node, contains: ':6443' }
      unmet: The node is listed as Ready, but its kubelet has to report that itself.
      symptom: kubectl get node $node
      hints:
        - text: "Run `ssh $node`, then `journalctl -u kubelet`."
        - text: "The kubelet finds the API server through `/etc/kubernetes/kubelet.conf`. The API server listens on port 6443."
        - text: "Correct the port in that file, and restart the kubelet."
      solution:
        - "ssh $node 'sed -i s/:6553/:6443/ /etc/kubernetes/kubelet.conf; systemctl restart kubelet'"
      cause:
        view: idea/cluster
        look: [kubelet@$node]
        commands:
          - run: "ssh $node grep server: /etc/kubernetes/kubelet.conf"
            mark: "6553"
            text: The kubelet calls a port on which nothing listens.
      wrongFixes:
        - text: The kubelet reads its kubeconfig only when it starts.
          do:
            - "ssh $node sed -i s/:6553/:6443/ /etc/kubernetes/kubelet.conf"
    say: "The kubelet could not reach the API server, so its heartbeats never arrived. NotReady does not always mean that the kubelet is down."
