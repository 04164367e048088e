import { describe, expect, it } from 'vitest';
import { parseGoTemplate, printGoTemplate } from './go-template.ts';
import { cluster } from './testing/cluster.ts';
import recorded from './testing/template-cases.json' with { type: 'json' };

it.each(recorded.cases)('evaluates $template as the real kubectl does', ({ template, stdout, stderr }) => {
  const parsed = parseGoTemplate(template);
  const { text, error = '' } =
    typeof parsed === 'string' ? { text: '', error: parsed } : printGoTemplate(parsed, recorded.object, true);
  expect([text.replace(/ Printing more information[^]*/, ''), error]).toEqual([stdout, stderr]);
});

describe('the template formats', () => {
  const { type } = cluster();
  type('kubectl create configmap a --from-literal=k=v');
  const files = {
    'name.tmpl': '{{.metadata.name}}',
    'name.path': '{.metadata.name}',
    'columns.txt': 'N  K\nmetadata.name  data.k\n',
  };

  it.each([
    [`get cm a --template '{{.data.k}}'`, 'v'],
    [`get cm -o go-template --template '{{range .items}}{{.metadata.name}};{{end}}'`, 'a;kube-root-ca.crt;'],
    [`get cm a -o jsonpath --template '{.data.k}'`, 'v'],
    ['get cm a -o go-template-file=name.tmpl', 'a'],
    ['get cm a -o templatefile --template=name.tmpl', 'a'],
    ['get cm a -o jsonpath-file=name.path', 'a'],
    ['get cm a -o custom-columns-file=columns.txt', 'N     K\na     v'],
    [`create ns b --dry-run=client -o template='{{.kind}}'; echo !`, 'Namespace!'],
  ])('print kubectl %s', (line, out) => {
    expect(type(`kubectl ${line}`, files)).toMatchObject({ out, err: '', code: '0' });
  });

  it('fail on a missing key if told to', () => {
    const { err, code } = type(`kubectl get cm a --template '{{.x}}' --allow-missing-template-keys=false`);
    expect([err, code]).toEqual([expect.stringContaining('map has no entry for key "x"'), '1']);
  });

  it('are checked before anything is created', () => {
    expect(type(`kubectl create ns b --template '{{'`)).toMatchObject({ code: '1', requests: [] });
    expect(type('kubectl create ns b -o go-template-file=none').err).toBe(
      'error: error reading --template none, open none: no such file or directory',
    );
  });
});
