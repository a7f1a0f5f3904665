view: idea/cluster
prepare: kubectl create deployment web --image=nginx:1.27 --replicas=2
button:
  - label: Stop the scheduler
    run: { break: { kind: component-crash, target: scheduler, stay: true } }
  - label: Scale to 5
    run: kubectl scale deployment web --replicas=5
