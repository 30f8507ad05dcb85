// Manifests for the ferry shop demo: the `tickets` Deployment and its Service.
// The simulator does not know the Deployment's image, so the container gets the
// default behavior of responding on its port.

function tickets(replicas: number, cpu: string, more = ''): string {
  return `apiVersion: apps/v1
kind: Deployment
metadata: {name: tickets}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {sells: tickets}}
  template:
    metadata: {labels: {app: web, sells: tickets}}
    spec:${more}
      # Half a minute of patience with a machine that is silent.
      tolerations:
      - key: node.kubernetes.io/unreachable
        operator: Exists
        effect: NoExecute
        tolerationSeconds: 30
      containers:
      - name: web
        image: ferry/tickets:1.0
        ports: [{containerPort: 8080}]
        resources: {requests: {cpu: ${cpu}}}
---
apiVersion: v1
kind: Service
metadata: {name: tickets}
spec:
  selector: {app: web}
  ports: [{port: 80, targetPort: 8080}]
`;
}

export const SHOP_FILES: Readonly<Record<string, string>> = {
  // The demo's default Deployment. Three Pods of this size fit on node-1.
  'tickets.yaml': tickets(2, '1200m'),
  // A Deployment with larger Pods: only two of its three replicas fit on
  // node-1.
  'wide-counters.yaml': tickets(3, '1500m'),
  // Pods that start only once the name `timetable` resolves in DNS.
  'waiting-counters.yaml': tickets(2, '1200m', `
      initContainers:
      - name: wait
        image: busybox:1.36
        command: [sh, -c, 'until nslookup timetable; do sleep 1; done']`),
  // High-priority Pods, which must preempt others once the Pods in stalls.yaml
  // have filled the demo's two nodes.
  'urgent-counters.yaml': `apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: urgent}
value: 1000
---
${tickets(2, '1200m', '\n      priorityClassName: urgent')}`,
  'stalls.yaml': `apiVersion: apps/v1
kind: Deployment
metadata: {name: stalls}
spec:
  replicas: 4
  selector: {matchLabels: {sells: souvenirs}}
  template:
    metadata: {labels: {sells: souvenirs}}
    spec:
      terminationGracePeriodSeconds: 3
      containers:
      - name: web
        image: ferry/souvenirs:1.0
        resources: {requests: {cpu: 1900m}}
`,
  // A Pod that is bound to node-2 directly, bypassing the scheduler.
  'counter.yaml': `apiVersion: v1
kind: Pod
metadata: {name: tickets-c, labels: {app: web}}
spec:
  nodeName: node-2
  initContainers:
  - {name: prepare, image: busybox:1.36, command: [sleep, "2"]}
  containers:
  - name: web
    image: ferry/tickets:1.0
    ports: [{containerPort: 8080}]
    readinessProbe:
      httpGet: {path: /, port: 8080}
      periodSeconds: 2
    # Whoever is at the window gets a ticket before it closes.
    lifecycle: {preStop: {sleep: {seconds: 3}}}
`,
};
