// This header moved to daymark/authority/protocol/renewal_group.h.
// Programs may rely on it to include the server's header too.
#pragma once

#include "daymark/authority/licences/renewal_desk.h"
#include "daymark/authority/protocol/renewal_group.h"
