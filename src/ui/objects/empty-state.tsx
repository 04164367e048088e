import { Button } from '../kit/button.tsx';
import { useText } from '../kit/i18n.ts';
import { useSession, useThrottledAtPlayhead } from '../session/hooks.ts';
import { CommandButton } from '../widgets/kubectl/command-button.tsx';
import css from './objects-view.module.css';
import { rejectionAt } from './rejection.ts';

const SAMPLE_APP = `apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-config
data:
  GREETING: hello
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 3
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          ports:
            - containerPort: 80
          envFrom:
            - configMapRef:
                name: shop-config
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  selector:
    app: shop
  ports:
    - port: 80
`;
const APPLY = { line: 'kubectl apply -f sample-app.yaml', files: { 'sample-app.yaml': SAMPLE_APP } };

export function NoObjects() {
  const t = useText();
  const session = useSession();
  const rejection = useThrottledAtPlayhead(rejectionAt);
  if (session.trace.imported) return <p className={css.empty}>{t('objects.empty.snapshot')}</p>;
  return (
    <div className={css.empty}>
      <h2 className="type-title">
        {t(rejection === null ? 'objects.empty.title' : 'objects.rejected.title')}
      </h2>
      <p>{t(rejection === null ? 'objects.empty.text' : 'objects.rejected.text')}</p>
      {rejection !== null && (
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a long error scrolls
        <pre tabIndex={0}>{`$ ${rejection.line}\n${rejection.error}`}</pre>
      )}
      <div>
        <Button onClick={() => void session.kubectl(APPLY.line, 't1', APPLY.files)}>
          {t('objects.empty.sample')}
        </Button>
        <CommandButton commands={[APPLY]} />
      </div>
    </div>
  );
}

export function NoMatches({ onClear }: { readonly onClear: () => void }) {
  const t = useText();
  return (
    <div className={css.empty}>
      <p>{t('objects.empty.filtered')}</p>
      <Button onClick={onClear}>{t('objects.empty.clear')}</Button>
    </div>
  );
}
