import { describe, expect, it } from 'vitest';
import { cluster } from './testing/cluster.ts';

const settings = (metadata: string) => `apiVersion: v1\nkind: ConfigMap\nmetadata: ${metadata}\n`;
const DEFINITION = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: gadgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: gadgets, singular: gadget, kind: Gadget}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
`;
const THINGS = ['a', 'b'].map(
  (name) => `apiVersion: example.com/v1\nkind: Thing\nmetadata: {name: ${name}}\n`,
);
const noMatch = (name: string) =>
  `resource mapping not found for name: "${name}" namespace: "" from "f.yaml": no matches for kind "Thing" in version "example.com/v1"\nensure CRDs are installed first`;

/** What real kubectl v1.36.3 says of the same files. */
describe('what kubectl sees in a file before it asks anyone', () => {
  it.each([
    [
      'a namespace that the line does not name',
      '-n default',
      settings('{name: a, namespace: kube-system}'),
      'error: the namespace from the provided object "kube-system" does not match the namespace "default". You must pass \'--namespace=kube-system\' to perform this operation.',
    ],
    [
      'a number for a label',
      '',
      settings('{name: a, labels: {x: 1}}'),
      'error: unable to decode "f.yaml": json: cannot unmarshal number into Go struct field ObjectMeta.metadata.labels of type string',
    ],
    [
      'a list for metadata',
      '',
      settings('[]'),
      'error: unable to decode "f.yaml": json: cannot unmarshal array into Go struct field metadataOnlyObject.metadata of type v1.ObjectMeta',
    ],
    [
      'no name',
      '',
      settings('{}'),
      'error: error when retrieving current configuration of:\nResource: "/v1, Resource=configmaps", GroupVersionKind: "/v1, Kind=ConfigMap"\nName: "", Namespace: "default"\nfrom server for: "f.yaml": resource name may not be empty',
    ],
    [
      'a name to be drawn',
      '',
      settings('{generateName: a}'),
      'error: from a: cannot use generate name with apply',
    ],
    ['one kind that nobody knows', '', THINGS[0], `error: ${noMatch('a')}`],
    ['two of them: bare', '', THINGS.join('---\n'), `${noMatch('a')}\n${noMatch('b')}`],
  ])('%s', (_, flags, text, error) => {
    expect(cluster().type(`kubectl apply ${flags} -f f.yaml`, { 'f.yaml': text ?? '' }).err).toBe(error);
  });

  it('builds a kustomization, and says what kustomize says', () => {
    const files = {
      'app/kustomization.yaml': 'resources: [a.yaml]\ncommonLabels: {env: test}\nnamePrefix: my-\n',
      'app/a.yaml': settings('{name: a}'),
    };
    const warning =
      "# Warning: 'commonLabels' is deprecated. Please use 'labels' instead. Run 'kustomize edit fix' to update your Kustomization automatically.";
    const { type } = cluster();
    expect(type('kubectl apply -k app', files)).toMatchObject({
      out: 'configmap/my-a created',
      err: warning,
    });
    expect(type('kubectl kustomize app', files).out).toBe(
      'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  labels:\n    env: test\n  name: my-a',
    );
    expect(type('kubectl get -k app/', files).out).toContain('my-a');
    expect(type('kubectl delete -k ./app', files).out).toBe(
      'configmap "my-a" deleted from default namespace',
    );
    expect(type('kubectl apply -k app -f app/a.yaml', files).err).toContain(
      'error: only one of -f or -k can be specified',
    );
    expect(type('kubectl apply -k .', files).err).toBe(
      "error: unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '.'",
    );
  });

  it.each([
    ['kubectl scale deployment --all --replicas=2', 'error: no objects passed to scale'],
    ['kubectl rollout status deployment -l a=b', 'No resources found in default namespace.'],
  ])('says so when there is nothing: %s', (line, err) => {
    expect(cluster().type(line).err).toBe(err);
  });

  it('finds the resource of a kind in small letters, which the server refuses', () => {
    const pod = 'apiVersion: v1\nkind: pod\nmetadata: {name: a}\nspec: {containers: [{name: c, image: x}]}\n';
    expect(cluster().type('kubectl apply -f f.yaml', { 'f.yaml': pod }).err).toContain(
      'pod in version "v1" cannot be handled as a Pod: no kind "pod" is registered for version "v1"',
    );
  });

  it('wants definitions before their objects', () => {
    const { type } = cluster();
    const files = {
      'f.yaml': `${DEFINITION}---\napiVersion: example.com/v1\nkind: Gadget\nmetadata: {name: a}\n`,
    };
    expect(type('kubectl apply -f f.yaml', files)).toMatchObject({
      out: 'customresourcedefinition.apiextensions.k8s.io/gadgets.example.com created',
      err: 'error: resource mapping not found for name: "a" namespace: "" from "f.yaml": no matches for kind "Gadget" in version "example.com/v1"\nensure CRDs are installed first',
      code: '1',
    });
    // Then kubectl looks again what there is.
    expect(type('kubectl apply -f f.yaml', files).out).toBe(
      'customresourcedefinition.apiextensions.k8s.io/gadgets.example.com unchanged\ngadget.example.com/a created',
    );
  });

  it.each([
    [
      'apply -f https://example.com/a.yaml',
      'cannot be fetched: the simulated kubectl knows only manifests of add-ons',
    ],
    ['apply -f .', 'error reading [.]: recognized file extensions are'],
    ['apply -k .', "unable to find one of 'kustomization.yaml'"],
    ['apply -f -', 'there is no standard input to read'],
    ['apply -f nope.yaml', 'error: the path "nope.yaml" does not exist'],
  ])('%s', (line, error) => {
    expect(cluster().type(`kubectl ${line}`).err).toContain(error);
  });

  it('drops the namespace of cluster-scoped objects, built-in and custom', () => {
    const { type } = cluster();
    type('kubectl apply -f f.yaml', { 'f.yaml': DEFINITION.replace('Namespaced', 'Cluster') });
    const files = {
      'f.yaml': ['v1\nkind: Namespace', 'example.com/v1\nkind: Gadget']
        .map((kind) => `apiVersion: ${kind}\nmetadata: {name: a, namespace: shop}\n`)
        .join('---\n'),
    };
    expect(type('kubectl apply -f f.yaml', files).out).toBe(
      'namespace/a created\ngadget.example.com/a created',
    );
    expect(type('kubectl apply -f f.yaml', files).out).toBe(
      'namespace/a unchanged\ngadget.example.com/a unchanged',
    );
    expect(type('kubectl get -f f.yaml -o yaml', files).out).not.toContain('shop');
  });

  it('reads every manifest of a folder', () => {
    const files = {
      'all/a.yaml': settings('{name: a}'),
      'all/b.yml': settings('{name: b}'),
      'all/c.txt': '!',
    };
    expect(cluster().type('kubectl apply -f all/', files).out).toBe(
      'configmap/a created\nconfigmap/b created',
    );
  });
});
