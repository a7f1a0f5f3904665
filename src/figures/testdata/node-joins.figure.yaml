manifest: ./ds.yaml
cluster: { workers: 2 }
show: [daemonset/log-collector, nodes]
run:
  - add-node
captions:
  start: One collector runs on each node.
  new pod: A node joins, and the DaemonSet creates a pod for it.
  end: Three nodes, three collectors.
