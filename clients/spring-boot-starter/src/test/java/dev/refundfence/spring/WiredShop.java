package dev.refundfence.spring;

import dev.refundfence.client.RefundClient;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.PostPersist;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** An application that uses the starter. Each method runs {@code work} in a different transaction context. */
record WiredShop(AnnotationConfigApplicationContext context, PlatformTransactionManager manager) {

    enum Wiring {
        POOL,
        TRANSACTION_AWARE,
        ROUTING,
        LAZY_ROUTING
    }

    record Setup(Wiring wiring, boolean jpa, boolean autoCommit) {}

    record GoodsReturned(TransactionPhase phase, Runnable work) {
        void runIn(TransactionPhase current) {
            if (current == phase) {
                work.run();
            }
        }
    }

    @Entity(name = "Parcel")
    static class Parcel {
        @Id
        String id = UUID.randomUUID().toString();

        transient Runnable work;

        @PostPersist
        void stored() {
            work.run();
        }
    }

    @EnableAsync
    @EnableTransactionManagement
    static class Features {}

    static class Handlers {
        @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
        public void beforeCommit(GoodsReturned event) {
            event.runIn(TransactionPhase.BEFORE_COMMIT);
        }

        @TransactionalEventListener
        public void afterCommit(GoodsReturned event) {
            event.runIn(TransactionPhase.AFTER_COMMIT);
        }

        @TransactionalEventListener(phase = TransactionPhase.AFTER_ROLLBACK)
        public void afterRollback(GoodsReturned event) {
            event.runIn(TransactionPhase.AFTER_ROLLBACK);
        }

        @TransactionalEventListener(phase = TransactionPhase.AFTER_COMPLETION)
        public void afterCompletion(GoodsReturned event) {
            event.runIn(TransactionPhase.AFTER_COMPLETION);
        }

        @Async
        public CompletableFuture<Void> async(Runnable work) {
            work.run();
            return CompletableFuture.completedFuture(null);
        }
    }

    static WiredShop start(Setup setup, ShopDatabases databases, RefundClient service) {
        boolean autoCommit = setup.autoCommit();
        DataSource database = switch (setup.wiring()) {
            case POOL -> databases.primary(autoCommit);
            case TRANSACTION_AWARE -> new TransactionAwareDataSourceProxy(databases.primary(autoCommit));
            case ROUTING -> databases.routing(autoCommit);
            case LAZY_ROUTING -> new LazyConnectionDataSourceProxy(databases.routing(autoCommit));
        };
        PlatformTransactionManager manager = setup.jpa()
                ? new JpaTransactionManager(entityManagers(database))
                : new JdbcTransactionManager(database);
        var context = new AnnotationConfigApplicationContext();
        TestPropertyValues.of("refund-fence.outbox.threads=0", "refund-fence.outbox.create-table=false")
                .applyTo(context);
        context.registerBean(DataSource.class, () -> database);
        context.registerBean(RefundClient.class, () -> service);
        context.registerBean("shop", PlatformTransactionManager.class, () -> manager, bean -> bean.setPrimary(true));
        context.registerBean(
                "warehouse",
                PlatformTransactionManager.class,
                () -> new JdbcTransactionManager(databases.second(autoCommit)));
        context.register(Features.class, Handlers.class, RefundFenceAutoConfiguration.class);
        // Simulate migrations that iterated over the tenants and left the last tenant selected.
        ShopDatabases.as(ShopDatabases.OWN_DATABASE, context::refresh);
        return new WiredShop(context, manager);
    }

    private static EntityManagerFactory entityManagers(DataSource database) {
        var factory = new LocalContainerEntityManagerFactoryBean();
        factory.setDataSource(database);
        factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        // Hibernate cannot detect the embedded MariaDB through MySQL's driver.
        factory.setJpaPropertyMap(Map.of(
                "jakarta.persistence.database-product-name",
                "MySQL",
                "hibernate.boot.allow_jdbc_metadata_access",
                false));
        factory.setManagedTypes(PersistenceManagedTypes.of(Parcel.class.getName()));
        factory.afterPropertiesSet();
        return factory.getObject();
    }

    <T> T bean(Class<T> type) {
        return context.getBean(type);
    }

    WiredShop withOwnManager() {
        return new WiredShop(
                context,
                manager instanceof JpaTransactionManager jpa
                        ? new JpaTransactionManager(jpa.getEntityManagerFactory())
                        : new JdbcTransactionManager(bean(DataSource.class)));
    }

    WiredShop withoutExposedDataSource() {
        WiredShop shop = withOwnManager();
        ((JpaTransactionManager) shop.manager).setDataSource(null);
        return shop;
    }

    void inTransaction(Runnable work) {
        with(Propagation.REQUIRED, work);
    }

    void with(Propagation propagation, Runnable work) {
        template(propagation).executeWithoutResult(status -> work.run());
    }

    void rolledBack(Runnable work) {
        rolledBack(Propagation.REQUIRED, work);
    }

    void rolledBack(Propagation propagation, Runnable work) {
        template(propagation).executeWithoutResult(status -> {
            work.run();
            status.setRollbackOnly();
        });
    }

    void readOnly(Runnable work) {
        TransactionTemplate reading = template(Propagation.REQUIRED);
        reading.setReadOnly(true);
        reading.executeWithoutResult(status -> work.run());
    }

    void inWarehouse(Runnable work) {
        new WiredShop(context, context.getBean("warehouse", PlatformTransactionManager.class)).inTransaction(work);
    }

    /** The read binds a connection of the primary database to the thread, even without a transaction. */
    Runnable afterRead(Runnable work) {
        return () -> {
            new JdbcTemplate(bean(DataSource.class)).execute("SELECT 1");
            work.run();
        };
    }

    void beforeCommit(Runnable work) {
        commitWith(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                work.run();
            }
        });
    }

    void afterCommit(Runnable work) {
        commitWith(new TransactionSynchronization() {
            @Override
            public int getOrder() {
                return HIGHEST_PRECEDENCE;
            }

            @Override
            public void afterCommit() {
                work.run();
            }
        });
    }

    void afterCompletion(Runnable work) {
        commitWith(new TransactionSynchronization() {
            @Override
            public void afterCompletion(int status) {
                work.run();
            }
        });
    }

    void inListener(TransactionPhase phase, Runnable work) {
        Runnable publish = () -> context.publishEvent(new GoodsReturned(phase, work));
        if (phase == TransactionPhase.AFTER_ROLLBACK) {
            rolledBack(publish);
        } else {
            inTransaction(publish);
        }
    }

    void async(Runnable work) {
        bean(Handlers.class).async(work).join();
    }

    void postPersist(Runnable work) {
        var parcel = new Parcel();
        parcel.work = work;
        EntityManagerFactory factory = ((JpaTransactionManager) manager).getEntityManagerFactory();
        inTransaction(() ->
                SharedEntityManagerCreator.createSharedEntityManager(factory).persist(parcel));
    }

    void close() {
        if (manager instanceof JpaTransactionManager jpa) {
            jpa.getEntityManagerFactory().close();
        }
        context.close();
    }

    private void commitWith(TransactionSynchronization callback) {
        inTransaction(() -> TransactionSynchronizationManager.registerSynchronization(callback));
    }

    private TransactionTemplate template(Propagation propagation) {
        var template = new TransactionTemplate(manager);
        template.setPropagationBehavior(propagation.value());
        return template;
    }
}
