// Scenarios in which requests are lost in different ways.

/** A rolling update of a server that takes 2 s to start listening. `care` adds
 *  container fields, such as probes and hooks. */
export function rollingUpdate(care: string, rate: number): string {
  return `cluster trio seed=1

apply
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: web
        image: busybox:1.36
        command:
        - sh
        - -c
        - 'trap "exit 0" TERM; sleep 2; httpd -p 80; sleep 999 & wait $!'
        ${care}

kubectl expose deployment web --port=80

at 15s traffic passengers to web rate=${rate}/s

at 20s kubectl rollout restart deployment/web

at 40s traffic passengers to web rate=0/s

run for 2s`;
}

export const CARE = `readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 1}
        lifecycle: {preStop: {sleep: {seconds: 3}}}`;

/** Three Pods behind a Service, and a client Pod. */
export const SHOP = `cluster trio seed=1

kubectl create deployment web --image=nginx:1.27 --replicas=3

kubectl expose deployment web --port=80

kubectl run a --image=busybox:1.36 -- sleep 999

run for 15s
`;

export const OLD_RULES = `${SHOP}
crash kube-proxy/node-1

kubectl scale deployment web --replicas=1

run for 5s

traffic passengers to web rate=2/s

traffic crew to web rate=1/s from=pod/a retries=1

run for 20s`;
