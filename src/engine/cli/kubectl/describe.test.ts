import { describe, expect, it } from 'vitest';
import { cluster } from './testing/cluster.ts';

/** What real kubectl v1.36.3 printed for objects made by the same lines. */
describe('kubectl describe', () => {
  const { type } = cluster();
  const text = (line: string) => type(`kubectl describe ${line}`).out;

  it('of settings', () => {
    type('kubectl create configmap cfg --from-literal=a=1');
    type('kubectl create secret generic sec --from-literal=pw=1234567');
    type('kubectl create priorityclass high --value=10 --description=d');
    expect(text('cm cfg')).toBe(
      'Name:         cfg\nNamespace:    default\nLabels:       <none>\nAnnotations:  <none>\n\nData\n====\na:\n----\n1\n\n\nBinaryData\n====\n\nEvents:  <none>',
    );
    expect(text('secret sec')).toBe(
      'Name:         sec\nNamespace:    default\nLabels:       <none>\nAnnotations:  <none>\n\nType:  Opaque\n\nData\n====\npw:  7 bytes',
    );
    expect(text('pc high')).toBe(
      'Name:              high\nValue:             10\nGlobalDefault:     false\nPreemptionPolicy:  PreemptLowerPriority\nDescription:       d\nAnnotations:       <none>\nEvents:            <none>',
    );
  });

  it('of roles, with rules by resource', () => {
    type('kubectl create role reader --verb=get,list --resource=pods,deployments,pods/log');
    expect(text('role reader')).toBe(
      [
        'Name:         reader',
        'Labels:       <none>',
        'Annotations:  <none>',
        'PolicyRule:',
        '  Resources         Non-Resource URLs  Resource Names  Verbs',
        '  ---------         -----------------  --------------  -----',
        '  pods/log          []                 []              [get list]',
        '  pods              []                 []              [get list]',
        '  deployments.apps  []                 []              [get list]',
      ].join('\n'),
    );
  });

  it('of an Ingress, with what is behind its Services', () => {
    type('kubectl create service clusterip front --tcp=80');
    type('kubectl create ingress in --rule=foo.com/bar*=front:80 --rule=/x=nope:http');
    expect(text('ing in')).toContain(
      [
        'Rules:',
        '  Host        Path  Backends',
        '  ----        ----  --------',
        '  foo.com     ',
        '              /bar   front:80 (<none>)',
        '  *           ',
        '              /x   nope:http (<error: services "nope" not found>)',
      ].join('\n'),
    );
  });

  it('of kinds that kubectl has no words for', () => {
    type('kubectl apply -f le.yaml', {
      'le.yaml':
        'apiVersion: coordination.k8s.io/v1\nkind: Lease\nmetadata: {name: le}\nspec: {holderIdentity: me}\n',
    });
    expect(text('lease le')).toMatch(
      /API Version:  coordination\.k8s\.io\/v1\nKind:         Lease\nMetadata:\n  Creation Timestamp:  .*\n  Resource Version:    \d+\n  UID:                 .*\nSpec:\n  Holder Identity:  me\n/,
    );
  });

  it('of all that begin with a name, then without Events', () => {
    type('kubectl create serviceaccount one');
    type('kubectl create serviceaccount onetwo');
    expect(text('sa on')).toMatch(/^Name: +one\n[^]*\n\n\nName: +onetwo\n/);
    expect(text('sa on')).not.toContain('Events');
  });
});
