interface BackendLike {
  readonly service?: {
    readonly name?: string;
    readonly port?: { readonly number?: number; readonly name?: string };
  };
}

interface IngressLike {
  readonly metadata?: { readonly annotations?: Readonly<Record<string, string>> };
  readonly spec?: {
    readonly ingressClassName?: string;
    readonly defaultBackend?: BackendLike;
    readonly rules?: readonly {
      readonly host?: string;
      readonly http?: {
        readonly paths?: readonly { readonly path?: string; readonly backend?: BackendLike }[];
      };
    }[];
  };
}

export interface IngressRouteView {
  /** `shop.example`; empty for any. */
  readonly host: string;
  readonly path: string;
  readonly service: string;
  readonly port: string;
}

const routeTo = (host: string, path: string, { service }: BackendLike = {}): IngressRouteView => ({
  host,
  path,
  service: service?.name ?? '',
  port: String(service?.port?.number ?? service?.port?.name ?? ''),
});

/** Host and path → Service, as an Ingress says it. */
export function ingressRoutesOf(ingress: unknown): readonly IngressRouteView[] {
  const { spec } = ingress as IngressLike;
  const rules = (spec?.rules ?? []).flatMap(({ host = '', http }) =>
    (http?.paths ?? []).map(({ path = '/', backend }) => routeTo(host, path, backend)),
  );
  return spec?.defaultBackend === undefined ? rules : [...rules, routeTo('', '/', spec.defaultBackend)];
}

/** Name of the class whose controller is to carry it out; empty where it names none. */
export function ingressClassOf(ingress: unknown): string {
  const { metadata, spec } = ingress as IngressLike;
  return spec?.ingressClassName ?? metadata?.annotations?.['kubernetes.io/ingress.class'] ?? '';
}
