package primarybackup;

import dev.assay.labs.primarybackup.ClientNode;
import dev.assay.labs.primarybackup.PrimaryBackupSolution;
import dev.assay.labs.primarybackup.ServerNode;
import dev.assay.labs.primarybackup.ViewServiceNode;

/** How the tests reach your classes. This file is finished. You do not need to change it. */
public final class Solution implements PrimaryBackupSolution {
    @Override
    public ViewServiceNode viewService() {
        return new ViewService();
    }

    @Override
    public ServerNode server() {
        return new Server();
    }

    @Override
    public ClientNode client() {
        return new Client();
    }
}
