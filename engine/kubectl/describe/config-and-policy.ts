// `kubectl describe` output for ConfigMaps, Secrets, ServiceAccounts,
// PriorityClasses and PodDisruptionBudgets.
// Upstream: pkg/describe. The lines and their order match kubectl's.

import { fromBase64 } from '../../machinery/api/base64.ts';
import type * as policyv1 from '../../machinery/api/policyv1.ts';
import type * as schedulingv1 from '../../machinery/api/schedulingv1.ts';
import { selectorText } from '../../machinery/api/selectors.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { Describer } from './describer.ts';
import { pairsText, UNSET, writeLabels, writeName } from './format-values.ts';

export const configMap: Describer<v1.ConfigMap> = {
  write(sheet, object) {
    const { data = {}, binaryData = {} } = object;
    writeName(sheet, object);
    writeLabels(sheet, object);
    for (const line of ['', 'Data', '====']) sheet.line(0, line);
    for (const key of Object.keys(data).sort()) {
      sheet.line(0, `${key}:\n----\n${data[key]}\n`);
    }
    for (const line of ['', 'BinaryData', '====']) sheet.line(0, line);
    for (const key of Object.keys(binaryData).sort()) {
      sheet.line(0, `${key}: ${bytesIn(binaryData[key]!)} bytes`);
    }
    sheet.line(0, '');
  },
};

/** Returns the decoded size of a Base64 string, in bytes. */
function bytesIn(text: string): number {
  return Math.floor(text.replace(/=+$/, '').length * 3 / 4);
}

export const secret: Describer<v1.Secret> = {
  hasNoEvents: true,
  write(sheet, object) {
    const { data = {}, type = '' } = object;
    writeName(sheet, object);
    writeLabels(sheet, object);
    sheet.line(0, '');
    sheet.field('Type', type);
    for (const line of ['', 'Data', '====']) sheet.line(0, line);
    const isToken = type === 'kubernetes.io/service-account-token';
    for (const key of Object.keys(data).sort()) {
      sheet.field(key, isToken && key === 'token'
        ? fromBase64(data[key]!) : `${bytesIn(data[key]!)} bytes`);
    }
  },
};

export const serviceAccount: Describer<v1.ServiceAccount> = {
  write(sheet, object) {
    writeName(sheet, object);
    writeLabels(sheet, object);
    const { imagePullSecrets = [] } = object;
    sheet.list('Image pull secrets',
      imagePullSecrets.map(({ name = '' }) => name));
  },
};

export const priorityClass: Describer<schedulingv1.PriorityClass> = {
  write(sheet, object) {
    sheet.field('Name', object.metadata.name);
    sheet.field('Value', object.value);
    sheet.field('GlobalDefault', object.globalDefault ?? false);
    sheet.field('PreemptionPolicy', object.preemptionPolicy ?? '');
    sheet.field('Description', object.description ?? '');
    sheet.field('Annotations', pairsText(object.metadata.annotations));
  },
};

export const podDisruptionBudget: Describer<policyv1.PodDisruptionBudget> = {
  write(sheet, object) {
    const { spec, status = {} } = object;
    writeName(sheet, object);
    if (spec.minAvailable !== undefined) {
      sheet.field('Min available', spec.minAvailable);
    } else if (spec.maxUnavailable !== undefined) {
      sheet.field('Max unavailable', spec.maxUnavailable);
    }
    sheet.field('Selector',
      spec.selector === undefined ? UNSET : selectorText(spec.selector));
    sheet.line(0, 'Status:');
    sheet.field('Allowed disruptions', status.disruptionsAllowed ?? 0, 2);
    sheet.field('Current', status.currentHealthy ?? 0, 2);
    sheet.field('Desired', status.desiredHealthy ?? 0, 2);
    sheet.field('Total', status.expectedPods ?? 0, 2);
  },
};
