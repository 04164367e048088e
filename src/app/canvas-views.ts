/** The canvas's lazily loaded views. */
import { lazyView } from '../ui/kit/lazy-view.ts';

export const ObjectsView = lazyView(async () => ({
  default: (await import('../ui/objects/objects-view.tsx')).ObjectsView,
}));
export const Exhibits = lazyView(async () => ({
  default: (await import('../ui/learn/exhibits/exhibits.tsx')).Exhibits,
}));
export const ArchitectureView = lazyView(async () => ({
  default: (await import('../ui/architecture/architecture-view.tsx')).ArchitectureView,
}));
export const XRay = lazyView(async () => ({ default: (await import('../ui/inside/xray.tsx')).XRay }));
export const OutageView = lazyView(async () => ({
  default: (await import('../ui/learn/case-studies/outage/outage.tsx')).OutageView,
}));

export const Composer = lazyView(async () => ({
  default: (await import('../ui/hands-on/submit/composer.tsx')).Composer,
}));
export const PendingView = lazyView(async () => ({
  default: (await import('../ui/hands-on/pending/pending-view.tsx')).PendingView,
}));

export const LessonLayer = lazyView(async () => ({
  default: (await import('../ui/learn/player/lesson-layer.tsx')).LessonLayer,
}));
