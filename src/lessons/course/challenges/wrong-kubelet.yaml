lesson: 2
revision: 3
title: The kubelet will not start
description: A node is NotReady, and restarting its kubelet does not help.
topic: cluster
difficulty: medium
domains: [cka/troubleshooting]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  node: [kind-worker, kind-worker2, kind-worker3]
stops:
  - name: The kubelet will not start
    prepare:
      - "ssh $node 'sed -i s#/usr/bin/#/usr/local/bin/# /etc/systemd/system/kubelet.service.d/10-kubeadm.conf; systemctl daemon-reload; systemctl restart kubelet'"
      - "sleep 60"
    view: idea/cluster
    show: [kubectl, apiserver, workers]
    intro: "`$node` has been NotReady since its maintenance."
    goal:
      text: $node is Ready
      until: [{ objects: Node/$node, where: { status.conditions.Ready.status: 'True' } }, { running: kubelet, node: $node }]
      seconds: 1
      symptom: kubectl get node $node
      hints:
        - text: "Run `ssh $node`, then `systemctl status kubelet`."
        - text: "Status 203/EXEC means that systemd cannot run the program. Compare its path with `which kubelet`."
        - text: "Correct the path in the drop-in file. Then run `systemctl daemon-reload` and restart the kubelet."
      solution:
        - "ssh $node 'sed -i s#/usr/local/bin/#/usr/bin/# /etc/systemd/system/kubelet.service.d/10-kubeadm.conf; systemctl daemon-reload; systemctl restart kubelet'"
      cause:
        view: idea/cluster
        look: [kubelet@$node]
        commands:
          - run: "ssh $node journalctl -u kubelet -n 4"
            mark: "203/EXEC"
            text: The unit names a program that is not there.
      wrongFixes:
        - text: systemd keeps the old unit until you run daemon-reload.
          do:
            - "ssh $node 'sed -i s#/usr/local/bin/#/usr/bin/# /etc/systemd/system/kubelet.service.d/10-kubeadm.conf; systemctl restart kubelet'"
    say: "The kubelet is a service of systemd, not a pod. Its log is in the journal, and a change to its unit needs `daemon-reload`."
