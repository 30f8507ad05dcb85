// The script that sets up the cluster page's default application, a ferry
// ticket shop: two Pods behind a Service and an Ingress, with user traffic. The
// ingress controller has two replicas so that it survives a node failure.

/** The simulated time at which the cluster page starts. By then, the example
 *  application is serving requests. */
export const SHOP_OPEN_MS = 12_000;

const STORY = `cluster trio

at 0.5s enable ingress

at 0.8s kubectl patch deployment ingress-nginx-controller -n ingress-nginx \\
  -p '{"spec": {"replicas": 2}}'

at 1s kubectl apply -f -
apiVersion: apps/v1
kind: Deployment
metadata: {name: tickets}
spec:
  replicas: 2
  selector: {matchLabels: {app: tickets}}
  template:
    metadata: {labels: {app: tickets}}
    spec:
      containers:
      - {name: tickets, image: 'nginx:1.27'}
---
apiVersion: v1
kind: Service
metadata: {name: tickets}
spec:
  selector: {app: tickets}
  ports: [{port: 80}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: tickets}
spec:
  rules:
  - host: tickets.example
    http:
      paths:
      - path: /
        pathType: Prefix
        backend: {service: {name: tickets, port: {number: 80}}}

at 6s traffic passengers to http://tickets.example rate=1/s timeout=1s
`;

export function shopStory(seed: string): string {
  return STORY.replace('cluster trio', `cluster trio seed=${seed} dns=pods`);
}
