// Built-in kinds of Kubernetes 1.36 that this cluster does not serve. They get
// their own error message, because installing a CRD would not help.

/** One kind per line: group (empty for core), kind, and optional short name. */
const KINDS = ` PodTemplate
 ComponentStatus cs
admissionregistration.k8s.io MutatingAdmissionPolicy
admissionregistration.k8s.io MutatingAdmissionPolicyBinding
admissionregistration.k8s.io MutatingWebhookConfiguration
admissionregistration.k8s.io ValidatingAdmissionPolicy
admissionregistration.k8s.io ValidatingAdmissionPolicyBinding
admissionregistration.k8s.io ValidatingWebhookConfiguration
apiregistration.k8s.io APIService
certificates.k8s.io CertificateSigningRequest csr
flowcontrol.apiserver.k8s.io FlowSchema
flowcontrol.apiserver.k8s.io PriorityLevelConfiguration
networking.k8s.io IPAddress ip
networking.k8s.io ServiceCIDR
resource.k8s.io DeviceClass
resource.k8s.io ResourceClaim
resource.k8s.io ResourceClaimTemplate
resource.k8s.io ResourceSlice
storage.k8s.io CSIDriver
storage.k8s.io CSINode
storage.k8s.io CSIStorageCapacity
storage.k8s.io VolumeAttachment
storage.k8s.io VolumeAttributesClass vac`.split('\n').map((line) => {
  const [group = '', kind = '', short = ''] = line.split(' ');
  return { group, kind, short };
});

/** Returns the error message for a manifest of an unserved kind, or undefined
 *  if the kind is not in KINDS. */
export function notServedKind(
  group: string,
  kind: string,
): string | undefined {
  return KINDS.some((each) => each.group === group && each.kind === kind)
    ? sentence(kind) : undefined;
}

/** Returns the error message for a type argument, such as 'csr' or
 *  'csinodes.storage.k8s.io', or undefined if it is not in KINDS. */
export function notServedWord(word: string): string | undefined {
  const [name = '', ...rest] = word.toLowerCase().split('.');
  const group = rest.join('.');
  const found = KINDS.find(({ kind, short, ...own }) => {
    const singular = kind.toLowerCase();
    const plural = `${singular}s`.replace(/(ss|us)s$/, '$1es')
      .replace(/([^aeo])ys$/, '$1ies');
    return [singular, plural, short].includes(name)
      && (group === '' || own.group === group);
  });
  return found && sentence(found.kind);
}

function sentence(kind: string): string {
  return `this cluster has no ${kind}: kubectl api-resources lists what it has`;
}
