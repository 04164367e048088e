import { forbidden } from '../../../../../kube/api/status.ts';
import { NO_STAGE_OUTPUT, type Stage } from '../../types.ts';

/** Models forbidCreateAdmission in apiextensions-apiserver pkg/apiserver/customresource_handler.go. */
export const terminatingDefinitionCheck: Stage = ({ info: { resource, verb }, object }) =>
  verb === 'create' && resource?.custom !== undefined && !resource.verbs.includes('create')
    ? forbidden(
        resource,
        object?.metadata.name ?? '',
        'create not allowed while custom resource definition is terminating',
      )
    : NO_STAGE_OUTPUT;
